package io.chronik.schemas.json.scan;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.schemas.json.graph.Subschema;
import io.chronik.schemas.json.graph.ValueKind;
import io.chronik.schemas.json.graph.WorkBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Makes a [ScanPlan] by collecting the subschemas that a value of one kind must match. A branch of `anyOf` or `oneOf`
/// is chosen by that kind alone, which covers the usual way to make a property nullable.
final class ScanPlanner {
    private static final Set<String> FOR_OBJECTS =
            Set.of("properties", "additionalProperties", "required", "minProperties", "maxProperties");
    private static final Set<String> FOR_ARRAYS = Set.of("prefixItems", "items", "minItems", "maxItems");
    private static final Set<String> ENUMERATIONS = Set.of("enum", "const");
    private static final Set<String> OTHERS = Set.of(
            "$ref",
            "allOf",
            "anyOf",
            "oneOf",
            "minimum",
            "maximum",
            "exclusiveMinimum",
            "exclusiveMaximum",
            "multipleOf",
            "minLength",
            "maxLength",
            "pattern");

    private static final int MAX_SUBSCHEMAS = 32;

    /// The library's steps for a keyword, with an error in a branch that is not chosen.
    private static final int STEPS_PER_KEYWORD = 40;

    private static final int STEPS_PER_MEMBER = 3;

    private final ValueKind kind;
    private final List<Subschema> conjuncts = new ArrayList<>();
    private int visited;
    private int keywords;
    private long steps;

    private ScanPlanner(ValueKind kind) {
        this.kind = kind;
    }

    static ScanPlan plan(Subschema schema, ValueKind kind, ScanRules rules) {
        ScanPlanner planner = new ScanPlanner(kind);
        if (!planner.collect(schema)) return ScanPlan.NONE;
        return switch (kind) {
            case OBJECT -> planner.forContainer(planner.having(FOR_OBJECTS).map(rules::objectShapeOf));
            case ARRAY ->
                planner.forContainer(
                        planner.having(FOR_ARRAYS).map(rules::arrayShapeOf).map(Optional::of));
            case NULL, BOOLEAN, INTEGER, FRACTION, STRING -> planner.forScalar(rules);
        };
    }

    /// False if no value of the kind is valid, or only the library can tell.
    private boolean collect(Subschema schema) {
        if (!visit(schema) || !schema.kinds().contains(kind)) return false;
        conjuncts.add(schema);
        return schema.conjuncts().stream().allMatch(this::collect)
                && collectBranch(schema.list("anyOf"), false)
                && collectBranch(schema.list("oneOf"), true);
    }

    /// Chooses the first branch that allows the kind.
    private boolean collectBranch(List<Subschema> branches, boolean mustBeOnly) {
        boolean isChosen = false;
        for (Subschema branch : branches) {
            if (excludesKind(branch)) {
                if (!visitExcluded(branch)) return false;
            } else {
                if (isChosen || !collect(branch)) return false;
                if (!mustBeOnly) return true;
                isChosen = true;
            }
        }
        return isChosen || branches.isEmpty();
    }

    private boolean excludesKind(Subschema branch) {
        Subschema target = branch.child("$ref");
        return !branch.kinds().contains(kind)
                || (target != null && keywordsOf(branch).count() == 1 && excludesKind(target));
    }

    private boolean visitExcluded(Subschema branch) {
        return visit(branch) && (!branch.kinds().contains(kind) || visitExcluded(branch.childOrAnything("$ref")));
    }

    /// Counts what the library would spend on `schema`. False if it has a keyword that a scan does not know.
    private boolean visit(Subschema schema) {
        List<String> names = keywordsOf(schema).toList();
        // The library also has `type`, and a `$ref` of its own to each subschema that is referenced.
        int count = names.size() + (schema.isReferenced() ? 2 : 1);
        keywords += count;
        steps += (long) STEPS_PER_KEYWORD * count + STEPS_PER_MEMBER * membersOf(schema);
        for (JsonNode argument : schema.assertions().values()) steps += WorkBudget.stepsFor(argument);
        return ++visited <= MAX_SUBSCHEMAS && names.stream().allMatch(ScanPlanner::isKnown);
    }

    /// The library charges for the members of each keyword's argument.
    private static long membersOf(Subschema schema) {
        long members = (long) schema.kinds().size() + schema.map("properties").size();
        members +=
                schema.assertion("required").size() + schema.assertion("const").size();
        for (List<Subschema> list : schema.lists().values()) members += list.size();
        for (Subschema child : schema.children().values()) members += nestedMembersOf(child);
        return members;
    }

    private static long nestedMembersOf(Subschema child) {
        long members = 1 + child.kinds().size() + keywordsOf(child).count();
        for (JsonNode argument : child.assertions().values()) members += argument.size();
        for (List<Subschema> list : child.lists().values()) members += list.size();
        return members;
    }

    private static boolean isKnown(String keyword) {
        return Stream.of(FOR_OBJECTS, FOR_ARRAYS, ENUMERATIONS, OTHERS).anyMatch(known -> known.contains(keyword));
    }

    private static Stream<String> keywordsOf(Subschema schema) {
        return Stream.of(schema.assertions(), schema.children(), schema.lists(), schema.maps())
                .flatMap(keywords -> keywords.keySet().stream());
    }

    private static boolean hasAny(Subschema schema, Set<String> wanted) {
        return keywordsOf(schema).anyMatch(wanted::contains);
    }

    /// The syntax of the members must be checked even if no conjunct constrains them.
    private Stream<Subschema> having(Set<String> wanted) {
        List<Subschema> found =
                conjuncts.stream().filter(schema -> hasAny(schema, wanted)).toList();
        return found.isEmpty() ? Stream.of(Subschema.ANYTHING) : found.stream();
    }

    private ScanPlan forContainer(Stream<Optional<MemberShape>> compiled) {
        List<Optional<MemberShape>> shapes = compiled.toList();
        if (shapes.contains(Optional.empty()) || conjuncts.stream().anyMatch(schema -> hasAny(schema, ENUMERATIONS)))
            return ScanPlan.NONE;
        return plan(List.of(), shapes.stream().map(Optional::orElseThrow).toList());
    }

    private ScanPlan forScalar(ScanRules rules) {
        return plan(
                conjuncts.stream()
                        .flatMap(schema -> rules.checksOf(schema).stream())
                        .toList(),
                List.of());
    }

    private ScanPlan plan(List<ScalarChecks.Check> checks, List<MemberShape> shapes) {
        return new ScanPlan(true, checks, shapes, keywords, steps, 2 * visited);
    }
}
