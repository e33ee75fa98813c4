package io.chronik.schemas.json.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.schemas.json.graph.Pointer;
import io.chronik.schemas.json.graph.Subschema;
import io.chronik.schemas.json.graph.ValueKind;
import io.chronik.schemas.json.graph.WorkBudget;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Compares the reader's `$ref`, `allOf`, `anyOf`, `oneOf`, `not` and `if`.
final class CombinationRules {
    /// How many levels of required properties are searched for one that tells two objects apart.
    private static final int DISCRIMINATOR_DEPTH = 2;

    private final SchemaComparison comparison;
    private final WorkBudget budget;
    private final Subschema reader;
    private final ValueSet written;
    private final Pointer at;
    private final JsonFindings findings;

    CombinationRules(
            SchemaComparison comparison, Subschema reader, ValueSet written, Pointer at, JsonFindings findings) {
        this.comparison = comparison;
        this.budget = comparison.budget();
        this.reader = reader;
        this.written = written;
        this.at = at;
        this.findings = findings;
    }

    void check() {
        for (Subschema conjunct : reader.conjuncts()) findings.addAll(comparison.check(conjunct, written, at));
        checkUnion("anyOf");
        checkUnion("oneOf");
        checkNot();
        checkCondition();
    }

    private void checkUnion(String keyword) {
        List<Subschema> branches = reader.list(keyword);
        if (branches.isEmpty()) return;
        for (Subschema part : written.parts()) {
            if (comparison.equivalence().same(branches, part.list(keyword))) return;
        }
        JsonFindings whole = cover(keyword, written);
        if (whole.isCompatible()
                || written.kinds().size() == 1
                || written.undecidedUnion().isPresent()) {
            findings.addAll(whole);
            return;
        }
        // Each type of `"type": ["string", "null"]` may have a branch of its own.
        for (ValueKind kind : written.kinds()) findings.addAll(cover(keyword, written.only(kind)));
    }

    /// Looks for one branch that accepts all of `values`.
    private JsonFindings cover(String keyword, ValueSet values) {
        List<Subschema> branches = reader.list(keyword);
        var result = new JsonFindings();
        List<JsonFindings> failures = new ArrayList<>();
        List<Integer> overlapping = new ArrayList<>();
        for (int i = 0; i < branches.size(); i++) {
            if (!areDisjoint(values, comparison.valuesOf(branches.get(i)), DISCRIMINATOR_DEPTH)) overlapping.add(i);
        }
        for (int i : overlapping) {
            JsonFindings attempt = comparison.check(branches.get(i), values, at.child(keyword, i));
            if (attempt.isCompatible()) {
                result.addAll(attempt);
                if (keyword.equals("oneOf") && overlapping.size() > 1) reportOverlap(values, result);
                return result;
            }
            failures.add(attempt);
        }
        if (failures.size() == 1) return failures.getFirst();
        String type = String.join(" or ", ValueKind.typeNames(values.kinds()));
        result.problem(
                at.child(keyword),
                "no branch of " + keyword + " in {reader} accepts all values of type " + type + " that {writer} allows",
                "Keep a branch for each branch or type of the old schema",
                "Allow only what a branch of the old schema accepts");
        return result;
    }

    /// Adding an event type to a `oneOf` of open objects is common, and registries accept it. Replacing `anyOf` with
    /// `oneOf` is a real restriction.
    private void reportOverlap(ValueSet values, JsonFindings result) {
        String reason = "a value of {writer} may match several branches of oneOf in {reader}, which rejects it then";
        if (values.decided().stream().anyMatch(union -> union.keyword().equals("anyOf"))) {
            result.problem(at.child("oneOf"), reason, "Keep anyOf", "Keep oneOf");
        } else {
            result.warning(at.child("oneOf"), reason + "; a required property with a const tells branches apart");
        }
    }

    private void checkNot() {
        Subschema excluded = reader.child("not");
        if (excluded == null) return;
        ValueSet excludedValues = comparison.valuesOf(excluded);
        if (areDisjoint(written, excludedValues, DISCRIMINATOR_DEPTH)) return;
        for (Subschema given : written.children("not")) {
            // The writer must exclude at least as much, so the roles are swapped.
            if (comparison.check(given, excludedValues, at.child("not")).isProven()) return;
        }
        findings.stricter(at, "not", "");
    }

    private void checkCondition() {
        Subschema condition = reader.child("if");
        if (condition == null) return;
        List<Subschema> whenTrue = new ArrayList<>(List.of(condition));
        List<Subschema> whenFalse = new ArrayList<>();
        for (Subschema part : written.parts()) {
            Subschema given = part.child("if");
            if (given == null || !comparison.equivalence().same(condition, given)) continue;
            whenTrue.add(part.childOrAnything("then"));
            whenFalse.add(part.childOrAnything("else"));
        }
        if (!areDisjoint(written, comparison.valuesOf(condition), DISCRIMINATOR_DEPTH)) {
            findings.addAll(
                    comparison.check(reader.childOrAnything("then"), written.and(whenTrue, budget), at.child("then")));
        }
        findings.addAll(
                comparison.check(reader.childOrAnything("else"), written.and(whenFalse, budget), at.child("else")));
    }

    /// True only if no value is in both sets.
    private boolean areDisjoint(ValueSet left, ValueSet right, int depth) {
        budget.spend(50);
        if (Collections.disjoint(left.kinds(), right.kinds())) return true;
        Optional<List<JsonNode>> candidates = left.candidates(budget).or(() -> right.candidates(budget));
        if (candidates.isPresent()) {
            return candidates.get().stream()
                    .noneMatch(value -> comparison.contains(right, value) && comparison.contains(left, value));
        }
        Set<ValueKind> common = EnumSet.copyOf(left.kinds());
        common.retainAll(right.kinds());
        if (depth == 0 || !common.equals(EnumSet.of(ValueKind.OBJECT))) return false;
        var lookup = new PropertyLookup(comparison);
        Set<String> required = left.required(budget);
        required.addAll(right.required(budget));
        return required.stream()
                .anyMatch(name -> areDisjoint(lookup.writtenBy(left, name), lookup.writtenBy(right, name), depth - 1));
    }
}
