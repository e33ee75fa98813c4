package io.chronik.schemas.json.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.schemas.json.graph.JsonText;
import io.chronik.schemas.json.graph.Pointer;
import io.chronik.schemas.json.graph.Subschema;
import io.chronik.schemas.json.graph.ValueKind;
import io.chronik.schemas.json.validation.BoundedDialect;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;

/// Compares types, and the keywords of numbers and strings.
final class ScalarRules {
    private ScalarRules() {}

    static void checkType(Subschema reader, ValueSet written, Pointer at, JsonFindings findings) {
        if (reader.kinds().containsAll(written.kinds())) return;
        String read = reader.kinds().isEmpty() ? "no value" : String.join(" or ", ValueKind.typeNames(reader.kinds()));
        String wrote = written.kinds().size() == ValueKind.values().length
                ? "any type"
                : String.join(" or ", ValueKind.typeNames(written.kinds()));
        findings.problem(
                at.child("type"),
                "{writer} allows " + wrote + ", but {reader} accepts "
                        + (reader.kinds().isEmpty() ? "" : "only ") + read,
                "Keep accepting " + wrote + ", or use a new property for the new type",
                "Allow " + (reader.kinds().isEmpty() ? "" : "only ") + read
                        + ", or use a new property for the new type");
    }

    static void check(Subschema reader, ValueSet written, Pointer at, JsonFindings findings) {
        checkListedValues(reader, written, at, findings);
        if (written.kinds().contains(ValueKind.INTEGER) || written.kinds().contains(ValueKind.FRACTION)) {
            checkBound(reader, written, "minimum", "exclusiveMinimum", at, findings);
            checkBound(reader, written, "maximum", "exclusiveMaximum", at, findings);
            checkMultipleOf(reader, written, at, findings);
        }
        if (written.kinds().contains(ValueKind.STRING)) {
            checkMinimumSize(reader, written, "minLength", 0, at, findings);
            checkMaximumSize(reader, written, "maxLength", Integer.MAX_VALUE, at, findings);
            checkUnchanged(reader, written, "pattern", at, findings);
        }
        checkUnchanged(reader, written, Subschema.UNRESOLVED, at, findings);
    }

    /// @param implied the least size that the writer's other keywords allow
    static void checkMinimumSize(
            Subschema reader, ValueSet written, String keyword, int implied, Pointer at, JsonFindings findings) {
        int limit = reader.assertion(keyword).asInt(0);
        if (implied < limit && written.assertions(keyword).stream().noneMatch(size -> size.intValue() >= limit)) {
            findings.stricter(at, keyword, Integer.toString(limit));
        }
    }

    /// @param implied the greatest size that the writer's other keywords allow
    static void checkMaximumSize(
            Subschema reader, ValueSet written, String keyword, int implied, Pointer at, JsonFindings findings) {
        int limit = reader.assertion(keyword).asInt(Integer.MAX_VALUE);
        if (implied > limit && written.assertions(keyword).stream().noneMatch(size -> size.intValue() <= limit)) {
            findings.stricter(at, keyword, Integer.toString(limit));
        }
    }

    static void checkUnchanged(Subschema reader, ValueSet written, String keyword, Pointer at, JsonFindings findings) {
        JsonNode value = reader.assertion(keyword);
        if (value.isMissingNode() || written.assertions(keyword).contains(value)) return;
        findings.stricter(
                at,
                keyword.equals(Subschema.UNRESOLVED) ? "$ref" : keyword,
                value.isTextual() ? JsonText.quoted(value.textValue()) : "");
    }

    /// The writer has no `enum` or `const` here, so only null and the booleans can be listed in full.
    private static void checkListedValues(Subschema reader, ValueSet written, Pointer at, JsonFindings findings) {
        for (String keyword : List.of("enum", "const")) {
            if (reader.assertion(keyword).isMissingNode()) continue;
            List<String> listed = reader.assertion(keyword)
                    .valueStream()
                    .map(JsonNode::textValue)
                    .toList();
            boolean complete = written.kinds().stream().allMatch(kind -> switch (kind) {
                case NULL -> listed.contains("null");
                case BOOLEAN -> listed.contains("true") && listed.contains("false");
                default -> false;
            });
            if (!complete) findings.stricter(at, keyword, "");
        }
    }

    /// A lower bound. An upper bound is the lower bound of the negated values.
    private record Bound(BigDecimal value, boolean exclusive) {
        static Bound of(JsonNode limit, String keyword, boolean integers) {
            BigDecimal value = keyword.endsWith("aximum") ? limit.decimalValue().negate() : limit.decimalValue();
            boolean exclusive = keyword.startsWith("exclusive");
            if (!integers) return new Bound(value, exclusive);
            return new Bound(
                    exclusive
                            ? value.setScale(0, RoundingMode.FLOOR).add(BigDecimal.ONE)
                            : value.setScale(0, RoundingMode.CEILING),
                    false);
        }

        boolean implies(Bound other) {
            int order = value.compareTo(other.value);
            return order > 0 || (order == 0 && (exclusive || !other.exclusive));
        }
    }

    private static void checkBound(
            Subschema reader, ValueSet written, String inclusive, String exclusive, Pointer at, JsonFindings findings) {
        boolean integers = !written.kinds().contains(ValueKind.FRACTION);
        List<String> keywords = List.of(inclusive, exclusive);
        for (String keyword : keywords) {
            JsonNode limit = reader.assertion(keyword);
            if (limit.isMissingNode()) continue;
            Bound needed = Bound.of(limit, keyword, integers);
            boolean implied = keywords.stream()
                    .flatMap(given -> written.assertions(given).stream().map(value -> Bound.of(value, given, integers)))
                    .anyMatch(bound -> bound.implies(needed));
            if (!implied) findings.stricter(at, keyword, JsonText.number(limit.decimalValue()));
        }
    }

    private static void checkMultipleOf(Subschema reader, ValueSet written, Pointer at, JsonFindings findings) {
        if (reader.assertion("multipleOf").isMissingNode()) return;
        BigDecimal divisor = reader.assertion("multipleOf").decimalValue();
        if (!written.kinds().contains(ValueKind.FRACTION) && BoundedDialect.isMultiple(BigDecimal.ONE, divisor)) return;
        for (JsonNode step : written.assertions("multipleOf")) {
            if (BoundedDialect.isMultiple(step.decimalValue(), divisor)) return;
        }
        findings.stricter(at, "multipleOf", JsonText.number(divisor));
    }
}
