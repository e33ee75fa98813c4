package io.chronik.schemas.json.graph;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Copies the keywords without subschemas into a [Subschema], in one form for all drafts. A keyword with a malformed
/// value is left out: the meta-schema has rejected it unless the schema is imported.
final class Assertions {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final BigDecimal MAX_COUNT = BigDecimal.valueOf(Integer.MAX_VALUE);
    private static final List<String> COUNTS =
            List.of("minLength", "maxLength", "minItems", "maxItems", "minProperties", "maxProperties");

    private Assertions() {}

    static void copy(JsonNode source, Draft draft, Subschema target) {
        copyType(source.path("type"), target);
        target.setFormat(source.path("format").asText());
        if (source.path("enum").isArray()) {
            target.putAssertion(
                    "enum", textSet(source.path("enum").valueStream().map(JsonText::sorted)));
        }
        if (source.has("const") && draft.isAtLeast(Draft.DRAFT_6)) {
            target.putAssertion("const", NODES.arrayNode().add(JsonText.sorted(source.path("const"))));
        }
        copyBound(source, "minimum", "exclusiveMinimum", target);
        copyBound(source, "maximum", "exclusiveMaximum", target);
        if (source.path("multipleOf").decimalValue().signum() > 0) copyNumber(source, "multipleOf", target);
        for (String keyword : COUNTS) copyCount(source, keyword, target);
        if (draft.isAtLeast(Draft.DRAFT_2019) && source.has("contains")) {
            copyCount(source, "minContains", target);
            copyCount(source, "maxContains", target);
        }
        if (source.path("pattern").isTextual()) target.putAssertion("pattern", source.path("pattern"));
        if (source.path("uniqueItems").booleanValue()) target.putAssertion("uniqueItems", NODES.booleanNode(true));
        ArrayNode required = names(source.path("required"));
        if (!required.isEmpty()) target.putAssertion("required", required);
        copyDependentRequired(source, draft, target);
    }

    private static void copyType(JsonNode type, Subschema target) {
        Set<ValueKind> kinds = EnumSet.noneOf(ValueKind.class);
        for (JsonNode name : type.isArray() ? type : List.of(type)) kinds.addAll(ValueKind.ofType(name.asText()));
        if (!kinds.isEmpty()) target.restrictTo(kinds);
    }

    /// In draft 4, the exclusive keyword is a flag on the inclusive one.
    private static void copyBound(JsonNode source, String inclusive, String exclusive, Subschema target) {
        if (source.path(exclusive).booleanValue() && source.path(inclusive).isNumber()) {
            target.putAssertion(
                    exclusive, DecimalNode.valueOf(source.path(inclusive).decimalValue()));
        } else {
            copyNumber(source, inclusive, target);
            copyNumber(source, exclusive, target);
        }
    }

    private static void copyNumber(JsonNode source, String keyword, Subschema target) {
        JsonNode number = source.path(keyword);
        if (number.isNumber()) target.putAssertion(keyword, DecimalNode.valueOf(number.decimalValue()));
    }

    private static void copyCount(JsonNode source, String keyword, Subschema target) {
        JsonNode count = source.path(keyword);
        if (!count.isNumber() || count.decimalValue().signum() < 0) return;
        target.putAssertion(
                keyword, IntNode.valueOf(count.decimalValue().min(MAX_COUNT).intValue()));
    }

    private static void copyDependentRequired(JsonNode source, Draft draft, Subschema target) {
        ObjectNode dependencies = NODES.objectNode();
        for (String keyword : List.of("dependencies", "dependentRequired")) {
            if (keyword.equals("dependentRequired") && !draft.isAtLeast(Draft.DRAFT_2019)) continue;
            for (var entry : source.path(keyword).properties()) {
                ArrayNode names = names(entry.getValue());
                if (!names.isEmpty()) dependencies.set(entry.getKey(), names);
            }
        }
        if (!dependencies.isEmpty()) target.putAssertion("dependentRequired", dependencies);
    }

    private static ArrayNode names(JsonNode array) {
        if (!array.isArray()) return NODES.arrayNode();
        return textSet(array.valueStream().filter(JsonNode::isTextual).map(JsonNode::textValue));
    }

    private static ArrayNode textSet(Stream<String> texts) {
        ArrayNode array = NODES.arrayNode();
        texts.sorted().distinct().forEach(array::add);
        return array;
    }
}
