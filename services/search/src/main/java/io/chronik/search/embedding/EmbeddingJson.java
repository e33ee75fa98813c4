package io.chronik.search.embedding;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.chronik.base.JsonFactories;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/// The bodies of OpenAI's `POST /v1/embeddings`.
final class EmbeddingJson {
    /// A vector with `NaN` is the defect of one record, not of the response.
    private static final JsonFactory JSON = JsonFactories.create()
            .rebuild()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .build();

    private EmbeddingJson() {}

    static byte[] request(String model, List<String> texts) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(bytes)) {
            json.writeStartObject();
            json.writeStringField("model", model);
            json.writeArrayFieldStart("input");
            // Through UTF-8, which replaces unpaired surrogates.
            for (String text : texts)
                json.writeString(new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8));
            json.writeEndArray();
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /// The vectors in the order of the texts.
    ///
    /// @throws IOException unless the response has exactly one vector for each text
    static List<float[]> vectors(byte[] response, int count) throws IOException {
        float[][] vectors = new float[count][];
        int found = 0;
        try (JsonParser json = JSON.createParser(response)) {
            expect(json.nextToken() == JsonToken.START_OBJECT);
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                boolean isData = json.currentName().equals("data");
                if (json.nextToken() == JsonToken.START_ARRAY && isData) {
                    while (json.nextToken() != JsonToken.END_ARRAY) readEntry(json, found++, vectors);
                } else {
                    json.skipChildren();
                }
            }
        }
        expect(found == count);
        return List.of(vectors);
    }

    private static void readEntry(JsonParser json, int position, float[][] into) throws IOException {
        expect(json.currentToken() == JsonToken.START_OBJECT);
        int index = position;
        float[] vector = null;
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String name = json.currentName();
            json.nextToken();
            switch (name) {
                case "index" -> index = json.getIntValue();
                case "embedding" -> vector = readVector(json);
                default -> json.skipChildren();
            }
        }
        if (vector == null || index < 0 || index >= into.length || into[index] != null) throw malformed();
        into[index] = vector;
    }

    private static float[] readVector(JsonParser json) throws IOException {
        expect(json.currentToken() == JsonToken.START_ARRAY);
        float[] numbers = new float[384];
        int count = 0;
        while (json.nextToken() != JsonToken.END_ARRAY) {
            if (count == numbers.length) numbers = Arrays.copyOf(numbers, count * 2);
            // Many JSON writers turn NaN into null.
            numbers[count++] = json.currentToken() == JsonToken.VALUE_NULL ? Float.NaN : json.getFloatValue();
        }
        return Arrays.copyOf(numbers, count);
    }

    private static void expect(boolean condition) throws IOException {
        if (!condition) throw malformed();
    }

    private static IOException malformed() {
        return new IOException("not one embedding for each text");
    }
}
