package io.chronik.schemas.json.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.POJONode;
import com.networknt.schema.Error;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.Validator;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.Dialects;
import com.networknt.schema.keyword.AbstractKeywordValidator;
import com.networknt.schema.keyword.Keyword;
import com.networknt.schema.keyword.KeywordType;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.path.NodePath;
import io.chronik.schemas.json.graph.JsonText;
import io.chronik.schemas.json.graph.Subschema;
import io.chronik.schemas.json.graph.UndecidableException;
import io.chronik.schemas.json.graph.WorkBudget;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// networknt's keywords of draft 2020-12, each charged to the [WorkBudget] of the current [ValidationRun].
///
/// A few are replaced. `$ref` follows an edge of the graph. `enum`, `const` and `uniqueItems` compare sorted text,
/// because a payload can make the hash codes of trees collide. `multipleOf` is exact beyond 2^53.
public final class BoundedDialect {
    /// The key, in an `anyOf` or `oneOf` error's details, of the error of the branch that came closest.
    static final String CLOSEST = "closest";

    private static final int STEPS_PER_KEYWORD = 15;
    private static final int STEPS_PER_ERROR = 20;

    /// The parameters of [Validator#validate].
    private interface Check {
        void run(ExecutionContext context, JsonNode value, JsonNode root, NodePath at);
    }

    private BoundedDialect() {}

    static Dialect create() {
        Dialect standard = Dialects.getDraft202012();
        Dialect.Builder builder = Dialect.builder("urn:chronik:linked-schema")
                .specificationVersion(SpecificationVersion.DRAFT_2020_12)
                .vocabularies(Map.of());
        standard.getKeywords().forEach((name, keyword) -> {
            if (!name.equals("format")) builder.keyword(new BoundedKeyword(name, keyword));
        });
        builder.keyword(new BoundedKeyword(Subschema.UNRESOLVED, KeywordType.REF));
        return builder.build();
    }

    public static boolean isMultiple(BigDecimal number, BigDecimal divisor) {
        int scale = Math.max(number.scale(), divisor.scale());
        return number.setScale(scale)
                        .unscaledValue()
                        .mod(divisor.setScale(scale).unscaledValue())
                        .signum()
                == 0;
    }

    private record BoundedKeyword(String name, Keyword standard) implements Keyword {
        @Override
        public String getValue() {
            return name;
        }

        @Override
        public KeywordValidator newValidator(
                SchemaLocation location, JsonNode argument, Schema parent, SchemaContext context) throws Exception {
            Check check = switch (name) {
                case "$ref" -> reference((Subschema) ((POJONode) argument).getPojo());
                case Subschema.UNRESOLVED -> unresolved(argument.textValue());
                case "enum", "const" -> asserting(argument, oneOfTexts(argument));
                case "uniqueItems" -> asserting(argument, BoundedDialect::hasUniqueItems);
                case "multipleOf" -> asserting(argument, value -> isMultipleOf(value, argument.decimalValue()));
                case "pattern" -> asserting(argument, value -> matches(value, argument.textValue()));
                case "minContains", "maxContains" ->
                    forArrays(standard.newValidator(location, argument, parent, context));
                default -> standard.newValidator(location, argument, parent, context)::validate;
            };
            return new BoundedValidator(name, argument, location, check);
        }

        private Check asserting(JsonNode argument, Predicate<JsonNode> isValid) {
            return (context, value, _, at) -> {
                if (!isValid.test(value)) context.addError(error(name, argument, at, Map.of()));
            };
        }
    }

    private static final class BoundedValidator extends AbstractKeywordValidator {
        private final Check check;
        private final long steps;
        private final boolean isUnion;
        private final boolean readsText;

        BoundedValidator(String keyword, JsonNode argument, SchemaLocation location, Check check) {
            super(keyword, argument, location);
            this.check = check;
            long members = keyword.equals("enum")
                    ? 0
                    : argument.valueStream()
                            .mapToLong(member -> member.isArray() ? 1 + member.size() : 1)
                            .sum();
            this.steps = STEPS_PER_KEYWORD + 3 * members + WorkBudget.stepsFor(argument);
            this.isUnion = keyword.equals("anyOf") || keyword.equals("oneOf");
            this.readsText = keyword.endsWith("Length");
        }

        @Override
        public void validate(ExecutionContext context, JsonNode value, JsonNode root, NodePath at) {
            ValidationRun run = ValidationRun.current();
            WorkBudget budget = run.budget();
            // Each branch of anyOf, not, if and the like has a list of its own, and one error decides it.
            if (!context.getErrors().isEmpty()) {
                budget.spend(2 + annotationSteps(context, at));
                return;
            }
            run.onVisit(at);
            budget.spend(steps + WorkBudget.stepsFor(value) + 3L * value.size() + annotationSteps(context, at));
            if (readsText && value.isTextual()) budget.spend(value.textValue().length() / 8);
            budget.enter();
            check.run(context, value, root, at);
            budget.leave();
            List<Error> errors = context.getErrors();
            if (errors.isEmpty()) return;
            budget.spend((long) STEPS_PER_ERROR * errors.size());
            Error kept = isUnion ? unionError(errors, at) : errors.getFirst();
            errors.clear();
            errors.add(kept);
        }

        private Error unionError(List<Error> errors, NodePath at) {
            Error closest = errors.stream()
                    .map(error ->
                            error.getDetails() != null && error.getDetails().get(CLOSEST) instanceof Error inner
                                    ? inner
                                    : error)
                    .max(Comparator.comparingInt(BoundedValidator::progress))
                    .orElseThrow();
            return error(getKeyword(), schemaNode, at, progress(closest) < 0 ? Map.of() : Map.of(CLOSEST, closest));
        }

        /// How far a branch got: deeper is closer, and the wrong type is the least close at its depth.
        private static int progress(Error error) {
            if (error.getKeyword().equals("oneOf") || error.getKeyword().equals("anyOf")) return -1;
            return 2 * error.getInstanceLocation().getNameCount()
                    + (error.getKeyword().equals("type") ? 0 : 1);
        }

        /// For `unevaluatedProperties` and `unevaluatedItems`, networknt keeps and searches what each keyword saw.
        private static long annotationSteps(ExecutionContext context, NodePath at) {
            if (!context.isUnevaluatedPropertiesPresent() && !context.isUnevaluatedItemsPresent()) return 0;
            int annotations =
                    context.getAnnotations().asMap().getOrDefault(at, List.of()).size();
            return 30 + annotations * (5L + context.getEvaluationSchema().size());
        }
    }

    private static Error error(String keyword, JsonNode argument, NodePath at, Map<String, Object> details) {
        return Error.builder()
                .keyword(keyword)
                .schemaNode(argument)
                .instanceLocation(at)
                .details(details)
                .message(keyword)
                .build();
    }

    private static Check reference(Subschema target) {
        return (context, value, root, at) ->
                ValidationRun.current().validator().compiled(target).validate(context, value, root, at);
    }

    private static Check forArrays(Validator validator) {
        return (context, value, root, at) -> {
            if (value.isArray()) validator.validate(context, value, root, at);
        };
    }

    private static Check unresolved(String ref) {
        return (_, _, _, _) -> {
            throw new UndecidableException("the $ref " + JsonText.quoted(ref) + " is not among its references");
        };
    }

    private static Predicate<JsonNode> oneOfTexts(JsonNode texts) {
        Set<String> allowed = new HashSet<>();
        texts.forEach(text -> allowed.add(text.textValue()));
        return value -> allowed.contains(sortedText(value));
    }

    private static boolean hasUniqueItems(JsonNode value) {
        Set<String> seen = new HashSet<>();
        return !value.isArray() || value.valueStream().allMatch(item -> seen.add(sortedText(item)));
    }

    private static String sortedText(JsonNode value) {
        return JsonText.sorted(value, ValidationRun.current().budget());
    }

    private static boolean isMultipleOf(JsonNode value, BigDecimal divisor) {
        return !value.isNumber() || isMultiple(value.decimalValue(), divisor);
    }

    private static boolean matches(JsonNode value, String pattern) {
        ValidationRun run = ValidationRun.current();
        return !value.isTextual() || run.validator().pattern(pattern).matches(value.textValue(), run.budget());
    }
}
