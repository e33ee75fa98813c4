package io.chronik.search.query.request;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.chronik.protocol.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Parses JSON into values that [Json] can write again: maps, lists, strings, booleans and nulls. A number is a
/// [Json.Raw], so it keeps all of its digits.
public final class JsonTree {
    private JsonTree() {}

    public static @Nullable Object parse(JsonFactory factory, String text) throws IOException {
        try (JsonParser json = factory.createParser(text)) {
            json.nextToken();
            Object value = read(json);
            if (json.nextToken() != null) throw new JsonParseException(json, "Unexpected text after the value");
            return value;
        }
    }

    private static @Nullable Object read(JsonParser json) throws IOException {
        JsonToken token = json.currentToken();
        if (token == null) throw new JsonParseException(json, "Expected a value");
        return switch (token) {
            case START_OBJECT -> {
                Map<String, @Nullable Object> members = new LinkedHashMap<>();
                for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                    json.nextToken();
                    members.put(name, read(json));
                }
                yield members;
            }
            case START_ARRAY -> {
                List<@Nullable Object> items = new ArrayList<>();
                while (json.nextToken() != JsonToken.END_ARRAY) items.add(read(json));
                yield items;
            }
            case VALUE_NULL -> null;
            case VALUE_TRUE, VALUE_FALSE -> token == JsonToken.VALUE_TRUE;
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> {
                String number = json.getText();
                // A lenient parser also reads NaN and Infinity, which are not JSON.
                yield Character.isDigit(number.charAt(number.length() - 1)) ? new Json.Raw(number) : number;
            }
            default -> json.getText();
        };
    }
}
