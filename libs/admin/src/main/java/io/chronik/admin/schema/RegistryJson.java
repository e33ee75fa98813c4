package io.chronik.admin.schema;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.chronik.base.JsonFactories;
import io.chronik.protocol.Failure;
import io.chronik.protocol.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads the parts of a registry's responses that [JsonObject] does not.
final class RegistryJson {
    private static final JsonFactory JSON = JsonFactories.create();

    private RegistryJson() {}

    static int integer(JsonObject json, String name) {
        return json.number(name, -1, Integer.MAX_VALUE)
                .orElseThrow(() -> new Failure(name + " is missing"))
                .intValue();
    }

    /// The text of a field that must be a JSON object.
    static Optional<String> object(JsonObject json, String name) {
        return json.find(name).map(text -> {
            if (!text.startsWith("{") || json.objects(name).size() != 1)
                throw new Failure(name + " must be a JSON object");
            return text;
        });
    }

    /// The elements of an array of strings or numbers. A single value counts as an array of one.
    static List<String> scalars(String text) {
        List<String> elements = new ArrayList<>();
        try (JsonParser json = JSON.createParser(text)) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.START_OBJECT) throw new Failure("expected a JSON array");
                if (token.isScalarValue()) elements.add(json.getText());
            }
            return elements;
        } catch (IOException e) {
            throw new Failure("expected a JSON array", e);
        }
    }

    static List<Integer> integers(String text) {
        try {
            return scalars(text).stream().map(Integer::valueOf).toList();
        } catch (NumberFormatException e) {
            throw new Failure("expected a JSON array of integers", e);
        }
    }
}
