package io.chronik.schemas.json.compatibility;

import io.chronik.schemas.json.graph.Subschema;
import io.chronik.schemas.json.graph.WorkBudget;
import io.chronik.schemas.json.validation.GraphValidator;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/// Finds the subschemas that apply to a property of a given name.
final class PropertyLookup {
    private final GraphValidator validator;
    private final WorkBudget budget;

    PropertyLookup(SchemaComparison comparison) {
        this.validator = comparison.validator();
        this.budget = comparison.budget();
    }

    /// All that a reader may apply to the property, apart from those in its `allOf`, `$ref` and the like.
    List<Subschema> readBy(Subschema reader, String name) {
        return applying(reader, name, Subschema::conjuncts);
    }

    /// What a writer can put into the property.
    ValueSet writtenBy(ValueSet written, String name) {
        List<Subschema> schemas = new ArrayList<>();
        for (Subschema part : written.parts()) schemas.addAll(applying(part, name, Subschema::inPlace));
        return ValueSet.of(schemas, budget);
    }

    /// The subschemas from `properties` and `patternProperties`.
    List<Subschema> declaring(Subschema schema, String name) {
        budget.spend(20);
        List<Subschema> schemas = new ArrayList<>();
        Subschema named = schema.map("properties").get(name);
        if (named != null) schemas.add(named);
        schema.map("patternProperties").forEach((pattern, child) -> {
            if (validator.pattern(pattern).matches(name, budget)) schemas.add(child);
        });
        return schemas;
    }

    /// The schemas whose `properties` and `patternProperties` take a name away from [#rest].
    ///
    /// @param evaluating which subschemas count for `unevaluatedProperties`. That depends on the value, so the safe
    ///     choice is the certain ones for a reader, and all possible ones for a writer.
    Set<Subschema> declarers(Subschema schema, Function<Subschema, List<Subschema>> evaluating) {
        boolean unevaluated =
                schema.child("additionalProperties") == null && schema.child("unevaluatedProperties") != null;
        return unevaluated ? ValueSet.closure(List.of(schema), evaluating, budget) : Set.of(schema);
    }

    /// The subschema for the properties that none of the `declarers` declares.
    Subschema rest(Subschema schema, Set<Subschema> declarers) {
        Subschema additional = schema.child("additionalProperties");
        if (additional != null) return additional;
        long claiming = declarers.stream()
                .filter(other ->
                        other.child("additionalProperties") != null || other.child("unevaluatedProperties") != null)
                .count();
        return claiming > 1 ? Subschema.ANYTHING : schema.childOrAnything("unevaluatedProperties");
    }

    private List<Subschema> applying(Subschema schema, String name, Function<Subschema, List<Subschema>> evaluating) {
        List<Subschema> declared = declaring(schema, name);
        if (!declared.isEmpty()) return declared;
        Set<Subschema> declarers = declarers(schema, evaluating);
        for (Subschema declarer : declarers) {
            if (!declaring(declarer, name).isEmpty()) return List.of();
        }
        return List.of(rest(schema, declarers));
    }
}
