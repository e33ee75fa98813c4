package io.chronik.it.responses;

import java.util.List;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The JSON of the scripts: names need no quotes, and strings may have single ones.
final class Json {
    static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES, JsonReadFeature.ALLOW_SINGLE_QUOTES)
            .disable(JsonWriteFeature.QUOTE_PROPERTY_NAMES)
            .build();

    /// Begins a string that stands for bytes that are not text.
    static final String BASE64 = "base64:";

    private static final List<String> KEY_FIELDS = List.of(
            "name",
            "topic",
            "topic_name",
            "topic_id",
            "group_id",
            "transactional_id",
            "key",
            "user",
            "resource_name",
            "api_key",
            "feature",
            "partition_index",
            "partition_id",
            "partition",
            "index");

    private Json() {}

    /// What identifies an element of an array; empty when it has no such field.
    static String keyOf(JsonNode element) {
        for (String field : KEY_FIELDS) {
            JsonNode value = element.path(field);
            if (value.isString() || value.isNumber()) return value.asString();
        }
        return "";
    }
}
