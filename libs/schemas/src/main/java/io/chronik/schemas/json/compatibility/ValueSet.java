package io.chronik.schemas.json.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.schemas.json.graph.JsonTreeReader;
import io.chronik.schemas.json.graph.Subschema;
import io.chronik.schemas.json.graph.ValueKind;
import io.chronik.schemas.json.graph.WorkBudget;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;

/// The values that a writer can put at one place: those of one of the `kinds` that match all `parts`.
///
/// @param parts includes the targets of their `$ref` and `allOf`
/// @param decided the unions of which one branch is among the parts
record ValueSet(Set<Subschema> parts, Set<ValueKind> kinds, Set<Union> decided) {
    static final ValueSet EVERYTHING = new ValueSet(Set.of(), EnumSet.allOf(ValueKind.class), Set.of());

    /// An `anyOf` or `oneOf`.
    record Union(Subschema owner, String keyword) {
        List<Subschema> branches() {
            return owner.list(keyword);
        }
    }

    static ValueSet of(Collection<Subschema> schemas, WorkBudget budget) {
        return EVERYTHING.and(schemas, budget);
    }

    /// The schemas, and all that `edges` leads to from them.
    static Set<Subschema> closure(
            Collection<Subschema> schemas, Function<Subschema, List<Subschema>> edges, WorkBudget budget) {
        Set<Subschema> reached = new LinkedHashSet<>();
        Queue<Subschema> pending = new ArrayDeque<>(schemas);
        while (!pending.isEmpty()) {
            budget.spend(15);
            Subschema next = pending.remove();
            if (reached.add(next)) pending.addAll(edges.apply(next));
        }
        return reached;
    }

    ValueSet and(Collection<Subschema> schemas, WorkBudget budget) {
        budget.spend(30 + 10L * parts.size());
        Set<Subschema> allParts = new LinkedHashSet<>(parts);
        Set<ValueKind> commonKinds = EnumSet.noneOf(ValueKind.class);
        commonKinds.addAll(kinds);
        for (Subschema part : closure(schemas, Subschema::conjuncts, budget)) {
            allParts.add(part);
            commonKinds.retainAll(part.kinds());
        }
        return new ValueSet(allParts, commonKinds, decided);
    }

    ValueSet only(ValueKind kind) {
        return new ValueSet(parts, EnumSet.of(kind), decided);
    }

    ValueSet choosing(Union union, Subschema branch, WorkBudget budget) {
        Set<Union> allDecided = new HashSet<>(decided);
        allDecided.add(union);
        return new ValueSet(parts, kinds, allDecided).and(List.of(branch), budget);
    }

    Optional<Union> undecidedUnion() {
        for (Subschema part : parts) {
            for (String keyword : List.of("oneOf", "anyOf")) {
                var union = new Union(part, keyword);
                if (!union.branches().isEmpty() && !decided.contains(union)) return Optional.of(union);
            }
        }
        return Optional.empty();
    }

    boolean isEmpty() {
        return kinds.isEmpty();
    }

    /// The keyword's value in each part that has it.
    List<JsonNode> assertions(String keyword) {
        return parts.stream()
                .map(part -> part.assertion(keyword))
                .filter(value -> !value.isMissingNode())
                .toList();
    }

    /// The keyword's subschema in each part that has it.
    List<Subschema> children(String keyword) {
        return parts.stream()
                .filter(part -> part.child(keyword) != null)
                .map(part -> part.childOrAnything(keyword))
                .toList();
    }

    /// A list that includes every value of the set, if `const` or `enum` gives one.
    Optional<List<JsonNode>> candidates(WorkBudget budget) {
        for (String keyword : List.of("const", "enum")) {
            List<JsonNode> lists = assertions(keyword);
            if (lists.isEmpty()) continue;
            lists.getFirst()
                    .forEach(text -> budget.spend(50 + 5L * text.textValue().length()));
            return Optional.of(lists.getFirst()
                    .valueStream()
                    .map(text -> JsonTreeReader.reread(text.textValue()))
                    .toList());
        }
        return Optional.empty();
    }

    Set<String> required(WorkBudget budget) {
        Set<String> names = new LinkedHashSet<>();
        for (JsonNode list : assertions("required")) {
            budget.spend(5L * list.size());
            list.forEach(name -> names.add(name.textValue()));
        }
        return names;
    }
}
