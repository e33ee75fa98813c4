package io.chronik.schemas.json.scan;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.schemas.json.graph.JsonText;
import io.chronik.schemas.json.graph.SchemaPattern;
import io.chronik.schemas.json.graph.Subschema;
import io.chronik.schemas.json.graph.WorkBudget;
import io.chronik.schemas.json.validation.BoundedDialect;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The keywords that constrain a string, a number or a literal.
final class ScalarChecks {
    interface Check {
        boolean holds(JsonNode value, WorkBudget budget);
    }

    private ScalarChecks() {}

    static List<Check> of(Subschema schema, Map<String, SchemaPattern> patterns) {
        List<Check> checks = new ArrayList<>();
        schema.assertions().forEach((keyword, argument) -> {
            BigDecimal number = argument.decimalValue();
            switch (keyword) {
                case "enum", "const" -> checks.add(oneOf(argument));
                case "minimum" -> checks.add(forNumbers(value -> value.compareTo(number) >= 0));
                case "maximum" -> checks.add(forNumbers(value -> value.compareTo(number) <= 0));
                case "exclusiveMinimum" -> checks.add(forNumbers(value -> value.compareTo(number) > 0));
                case "exclusiveMaximum" -> checks.add(forNumbers(value -> value.compareTo(number) < 0));
                case "multipleOf" -> checks.add(forNumbers(value -> BoundedDialect.isMultiple(value, number)));
                case "minLength" -> checks.add(forLengths(length -> length >= argument.intValue()));
                case "maxLength" -> checks.add(forLengths(length -> length <= argument.intValue()));
                case "pattern" -> checks.add(matching(Objects.requireNonNull(patterns.get(argument.textValue()))));
                default -> {}
            }
        });
        return List.copyOf(checks);
    }

    static boolean hold(List<Check> checks, JsonNode value, WorkBudget budget) {
        for (int i = 0; i < checks.size(); i++) if (!checks.get(i).holds(value, budget)) return false;
        return true;
    }

    private static Check oneOf(JsonNode texts) {
        Set<String> allowed = texts.valueStream().map(JsonNode::textValue).collect(Collectors.toSet());
        return (value, budget) -> allowed.contains(JsonText.sorted(value, budget));
    }

    private static Check forNumbers(Predicate<BigDecimal> isValid) {
        return (value, _) -> !value.isNumber() || isValid.test(value.decimalValue());
    }

    private static Check forLengths(IntPredicate isValid) {
        return (value, _) -> !value.isTextual()
                || isValid.test(
                        value.textValue().codePointCount(0, value.textValue().length()));
    }

    private static Check matching(SchemaPattern pattern) {
        return (value, budget) -> !value.isTextual() || pattern.matches(value.textValue(), budget);
    }
}
