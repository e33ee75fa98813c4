package io.chronik.registry.contract;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.base.JsonFactories;
import io.chronik.schemas.InvalidSchemaException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// The JSON handling that metadata and rule sets share.
final class ContractJson {
    private static final ObjectMapper MAPPER = new ObjectMapper(JsonFactories.create());

    private ContractJson() {}

    /// Parses what [#write] wrote.
    static ObjectNode read(String stored) {
        try {
            return stored.isEmpty() ? MAPPER.createObjectNode() : (ObjectNode) MAPPER.readTree(stored);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Leaves out the empty arrays and objects among the top-level fields.
    static String write(ObjectNode value) {
        value.properties()
                .removeIf(field ->
                        field.getValue().isContainerNode() && field.getValue().isEmpty());
        return value.isEmpty() ? "" : value.toString();
    }

    static ObjectNode newObject() {
        return MAPPER.createObjectNode();
    }

    static boolean isAbsent(JsonNode node) {
        return node.isMissingNode() || node.isNull();
    }

    /// The fields that are not null, sorted by name.
    static SortedMap<String, JsonNode> fields(JsonNode node, String path) throws InvalidSchemaException {
        if (!isAbsent(node) && !node.isObject()) throw new InvalidSchemaException(path + " must be an object");
        SortedMap<String, JsonNode> fields = new TreeMap<>();
        node.properties().forEach(field -> fields.put(field.getKey(), field.getValue()));
        fields.values().removeIf(JsonNode::isNull);
        return fields;
    }

    /// An object of strings, sorted by name.
    static ObjectNode stringMap(JsonNode node, String path) throws InvalidSchemaException {
        ObjectNode map = newObject();
        for (Map.Entry<String, JsonNode> field : fields(node, path).entrySet()) {
            map.put(field.getKey(), string(field.getValue(), path + "." + field.getKey()));
        }
        return map;
    }

    /// An array of strings, sorted and without duplicates.
    static ArrayNode stringSet(JsonNode node, String path) throws InvalidSchemaException {
        if (!isAbsent(node) && !node.isArray()) throw new InvalidSchemaException(path + " must be an array");
        Set<String> sorted = new TreeSet<>();
        for (JsonNode element : node) sorted.add(string(element, "each element of " + path));
        ArrayNode array = MAPPER.createArrayNode();
        sorted.forEach(array::add);
        return array;
    }

    /// A string, or a number or a boolean as its text.
    static String string(JsonNode node, String path) throws InvalidSchemaException {
        if (isAbsent(node) || node.isContainerNode()) throw new InvalidSchemaException(path + " must be a string");
        return node.asText();
    }
}
