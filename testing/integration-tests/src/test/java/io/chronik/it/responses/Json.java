package io.chronik.it.responses;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.UncheckedIOException;
import java.util.List;

/// The JSON of the scripts: names need no quotes, and strings may have single ones.
final class Json {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES, JsonReadFeature.ALLOW_SINGLE_QUOTES)
            .disable(JsonWriteFeature.QUOTE_FIELD_NAMES)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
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

    static JsonNode parse(String text) {
        try {
            return MAPPER.readTree(text);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String text(JsonNode json) {
        try {
            return MAPPER.writeValueAsString(json);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Object convert(JsonNode json, Class<?> type) {
        return MAPPER.convertValue(json, type);
    }

    /// What identifies an element of an array; empty when it has no such field.
    static String keyOf(JsonNode element) {
        for (String field : KEY_FIELDS) {
            JsonNode value = element.path(field);
            if (value.isTextual() || value.isNumber()) return value.asText();
        }
        return "";
    }
}
