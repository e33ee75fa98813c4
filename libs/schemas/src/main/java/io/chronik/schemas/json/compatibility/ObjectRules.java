package io.chronik.schemas.json.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.chronik.schemas.json.graph.JsonText;
import io.chronik.schemas.json.graph.Pointer;
import io.chronik.schemas.json.graph.SchemaPattern;
import io.chronik.schemas.json.graph.Subschema;
import io.chronik.schemas.json.graph.ValueKind;
import io.chronik.schemas.json.graph.WorkBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Compares the keywords of objects. An object is open if it allows any undeclared property, closed if it allows
/// none, and partially open if `additionalProperties` or `patternProperties` constrains them.
final class ObjectRules {
    private final SchemaComparison comparison;
    private final WorkBudget budget;
    private final PropertyLookup lookup;
    private final Subschema reader;
    private final ValueSet written;
    private final Pointer at;
    private final JsonFindings findings;

    ObjectRules(SchemaComparison comparison, Subschema reader, ValueSet written, Pointer at, JsonFindings findings) {
        this.comparison = comparison;
        this.budget = comparison.budget();
        this.lookup = new PropertyLookup(comparison);
        this.reader = reader;
        this.written = written;
        this.at = at;
        this.findings = findings;
    }

    void check() {
        Set<String> required = written.required(budget);
        Set<Subschema> declarers = lookup.declarers(reader, Subschema::conjuncts);
        Subschema rest = lookup.rest(reader, declarers);
        Set<String> names = new TreeSet<>(reader.map("properties").keySet());
        if (!rest.acceptsAnything() || !reader.map("patternProperties").isEmpty()) names.addAll(writtenNames());
        for (String name : names) checkProperty(name);
        reader.map("patternProperties").forEach(this::checkPattern);
        checkUndeclared(rest, declarers);
        for (JsonNode name : reader.assertion("required")) {
            budget.spend(5);
            if (!required.contains(name.textValue())) checkNewlyRequired(name.textValue());
        }
        ScalarRules.checkMinimumSize(reader, written, "minProperties", required.size(), at, findings);
        ScalarRules.checkMaximumSize(reader, written, "maxProperties", Integer.MAX_VALUE, at, findings);
        checkPropertyNames();
        checkDependentRequired(required);
        reader.map("dependentSchemas").forEach(this::checkDependentSchema);
    }

    private Set<String> writtenNames() {
        Set<String> names = new TreeSet<>();
        for (Subschema part : written.parts()) {
            for (Subschema declarer : lookup.declarers(part, Subschema::inPlace)) {
                budget.spend(10L * declarer.map("properties").size());
                names.addAll(declarer.map("properties").keySet());
            }
        }
        return names;
    }

    private void checkProperty(String name) {
        Pointer property = at.child("properties", name);
        ValueSet values = lookup.writtenBy(written, name);
        for (Subschema schema : lookup.readBy(reader, name)) {
            JsonFindings result = comparison.check(schema, values, property);
            if (result.isCompatible()) {
                findings.addAll(result);
            } else if (schema.kinds().isEmpty()) {
                reportRejected(property, JsonText.quoted(name));
            } else if (isUndeclaredAndOpen(name, values)) {
                reportAddedToOpenObject(property, JsonText.quoted(name));
            } else {
                findings.addAll(result);
            }
        }
    }

    private boolean isUndeclaredAndOpen(String name, ValueSet values) {
        return values.parts().stream().allMatch(Subschema::acceptsAnything)
                && written.parts().stream()
                        .allMatch(part -> lookup.declaring(part, name).isEmpty());
    }

    private void reportRejected(Pointer property, String name) {
        findings.problem(
                property,
                "{writer} allows the property " + name + ", but the object in {reader} is closed to it",
                "Keep the property, or remove \"additionalProperties\": false",
                "Remove the property: a closed object cannot gain properties and stay forward compatible");
    }

    private void reportAddedToOpenObject(Pointer property, String name) {
        String reason = "only {reader} declares the property " + name + ", and the object in {writer} is open, so its"
                + " data may have this property with any value";
        if (comparison.isLenient()) {
            findings.warning(property, reason);
            return;
        }
        findings.problem(
                property,
                reason,
                "Set the subject's compatibilityPolicy to LENIENT, or close objects with \"additionalProperties\":"
                        + " false from their first version on",
                "Keep the property, or set the subject's compatibilityPolicy to LENIENT");
    }

    private void checkPattern(String pattern, Subschema schema) {
        SchemaPattern compiled = comparison.validator().pattern(pattern);
        Pointer place = at.child("patternProperties", pattern);
        List<Subschema> samePattern = written.parts().stream()
                .flatMap(part -> Stream.ofNullable(part.map("patternProperties").get(pattern)))
                .toList();
        if (!samePattern.isEmpty()) {
            findings.addAll(comparison.check(schema, ValueSet.of(samePattern, budget), place));
            return;
        }
        findings.addAll(checkUnnamed(
                schema, other -> compiled.mayOverlap(comparison.validator().pattern(other), budget), place));
    }

    private void checkUndeclared(Subschema rest, Set<Subschema> declarers) {
        if (rest.acceptsAnything()) return;
        String keyword =
                reader.child("additionalProperties") != null ? "additionalProperties" : "unevaluatedProperties";
        JsonFindings result = checkUnnamed(
                rest,
                pattern -> declarers.stream()
                        .noneMatch(declarer -> declarer.map("patternProperties").containsKey(pattern)),
                at.child(keyword));
        if (!result.isCompatible() && comparison.isLenient() && !isWrittenClosed()) {
            findings.warning(at.child(keyword), "{reader} rejects undeclared properties that {writer} allows");
            return;
        }
        if (result.isCompatible() || !rest.kinds().isEmpty()) {
            findings.addAll(result);
            return;
        }
        findings.problem(
                at.child(keyword),
                "the object in {reader} is closed, but {writer} allows further properties",
                "Keep " + keyword + " and patternProperties as in the old schema",
                "Keep \"" + keyword + "\": false, and add no patternProperties");
    }

    private boolean isWrittenClosed() {
        return written.parts().stream()
                .anyMatch(part -> lookup.rest(part, lookup.declarers(part, Subschema::inPlace))
                        .kinds()
                        .isEmpty());
    }

    /// Checks the properties that the writer does not name. One part that constrains them enough is sufficient.
    ///
    /// @param relevant whether a pattern of the writer can match a name that `schema` applies to
    private JsonFindings checkUnnamed(Subschema schema, Predicate<String> relevant, Pointer place) {
        JsonFindings result = comparison.check(schema, ValueSet.EVERYTHING, place);
        for (Subschema part : written.parts()) {
            if (result.isCompatible()) break;
            Set<Subschema> declarers = lookup.declarers(part, Subschema::inPlace);
            Subschema rest = lookup.rest(part, declarers);
            if (rest.acceptsAnything()) continue;
            result = new JsonFindings();
            result.addAll(comparison.check(schema, comparison.valuesOf(rest), place));
            for (Subschema declarer : declarers) {
                for (var entry : declarer.map("patternProperties").entrySet()) {
                    budget.spend(10);
                    if (!relevant.test(entry.getKey())) continue;
                    result.addAll(comparison.check(schema, comparison.valuesOf(entry.getValue()), place));
                }
            }
        }
        return result;
    }

    private void checkNewlyRequired(String name) {
        Subschema property = reader.map("properties").getOrDefault(name, Subschema.ANYTHING);
        String reason = "{reader} requires the property " + JsonText.quoted(name) + ", which {writer} does not";
        if (comparison.valuesOf(property).parts().stream().anyMatch(Subschema::hasDefault)) {
            findings.warning(
                    at.child("required"), reason + "; consumers must fill in its default before they validate");
        } else {
            findings.problem(
                    at.child("properties", name),
                    reason,
                    "Remove it from required, or give it a default",
                    "Keep it in required");
        }
    }

    private void checkPropertyNames() {
        Subschema schema = reader.child("propertyNames");
        if (schema == null) return;
        ValueSet names = ValueSet.of(written.children("propertyNames"), budget);
        if (names.isEmpty()) return;
        JsonFindings result = comparison.check(schema, names.only(ValueKind.STRING), at.child("propertyNames"));
        if (result.isCompatible() || !allowsOnlyNamesOf(schema)) findings.addAll(result);
    }

    private boolean allowsOnlyNamesOf(Subschema schema) {
        return written.parts().stream()
                .filter(part ->
                        part.childOrAnything("additionalProperties").kinds().isEmpty())
                .filter(part -> part.map("patternProperties").isEmpty())
                .anyMatch(part -> part.map("properties").keySet().stream()
                        .allMatch(name -> comparison.validator().accepts(schema, TextNode.valueOf(name), budget)));
    }

    private void checkDependentRequired(Set<String> required) {
        for (var dependency : reader.assertion("dependentRequired").properties()) {
            String trigger = dependency.getKey();
            if (lookup.writtenBy(written, trigger).isEmpty()) continue;
            Set<String> implied = new TreeSet<>(Set.of(trigger));
            for (JsonNode given : written.assertions("dependentRequired")) {
                budget.spend(10L * given.path(trigger).size());
                given.path(trigger).forEach(name -> implied.add(name.textValue()));
            }
            for (JsonNode needed : dependency.getValue()) {
                budget.spend(10);
                if (required.contains(needed.textValue()) || implied.contains(needed.textValue())) continue;
                findings.problem(
                        at.child("dependencies", trigger),
                        "{reader} requires " + JsonText.quoted(needed.textValue()) + " whenever "
                                + JsonText.quoted(trigger) + " is present, and {writer} does not",
                        "Remove the dependency",
                        "Keep the dependency");
            }
        }
    }

    private void checkDependentSchema(String trigger, Subschema schema) {
        if (lookup.writtenBy(written, trigger).isEmpty()) return;
        List<Subschema> given = new ArrayList<>();
        for (Subschema part : written.parts()) {
            given.add(part.map("dependentSchemas").getOrDefault(trigger, Subschema.ANYTHING));
        }
        ValueSet triggering = written.only(ValueKind.OBJECT).and(given, budget);
        findings.addAll(comparison.check(schema, triggering, at.child("dependencies", trigger)));
    }
}
