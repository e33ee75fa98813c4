package io.chronik.it.sql;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Compares JSON by its values, whatever their notation.
final class JsonValues {
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private JsonValues() {}

    static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            throw new AssertionError("not JSON: " + json, e);
        }
    }

    /// The text of each simple value other than null, by a path such as `user.tags[0]`.
    static SortedMap<String, String> leaves(JsonNode json) {
        SortedMap<String, String> leaves = new TreeMap<>();
        add("", json, leaves);
        return leaves;
    }

    private static void add(String path, JsonNode json, Map<String, String> leaves) {
        json.properties()
                .forEach(
                        member -> add((path.isEmpty() ? "" : path + ".") + member.getKey(), member.getValue(), leaves));
        for (int i = 0; json.isArray() && i < json.size(); i++) add(path + "[" + i + "]", json.get(i), leaves);
        if (json.isNumber())
            leaves.put(path, json.decimalValue().stripTrailingZeros().toPlainString());
        else if (json.isValueNode() && !json.isNull()) leaves.put(path, json.asText());
    }
}
