package io.chronik.postgres.types;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The texts of an array with one dimension: PostgreSQL's `{a,"b c"}`, and the engine's `["a","b c"]`.
public final class ArrayText {
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();
    private static final Pattern NEEDS_QUOTES = Pattern.compile("[{},\"\\\\\\s]|^$|^(?i:null)$");

    private ArrayText() {}

    /// Converts PostgreSQL's text into text that the engine casts to a list.
    public static String toEngine(String text) {
        return engine(parse(text));
    }

    static List<@Nullable String> ofJson(String json) {
        List<@Nullable String> elements = new ArrayList<>();
        try (JsonParser parser = JSON.createParser(json)) {
            if (parser.nextToken() != JsonToken.START_ARRAY) throw new IllegalArgumentException("not an array");
            for (JsonToken token = parser.nextToken(); token != JsonToken.END_ARRAY; token = parser.nextToken()) {
                if (token == null || !token.isScalarValue()) throw new IllegalArgumentException("not a flat array");
                elements.add(token == JsonToken.VALUE_NULL ? null : parser.getText());
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("not JSON", e);
        }
        return elements;
    }

    public static List<@Nullable String> parse(String literal) {
        String text = literal.strip();
        if (!text.startsWith("{") || !text.endsWith("}")) throw malformed();
        int last = text.length() - 1;
        List<@Nullable String> elements = new ArrayList<>();
        if (text.substring(1, last).isBlank()) return elements;
        for (int at = 1; at <= last; at++) {
            StringBuilder element = new StringBuilder();
            // Space is dropped around an element, but not from its first to its last quoted or escaped character.
            int keptLength = -1;
            boolean inQuotes = false;
            for (; at < last && (inQuotes || text.charAt(at) != ','); at++) {
                char next = text.charAt(at);
                if (next == '"') inQuotes = !inQuotes;
                else if (next == '\\' && at + 1 < last) element.append(text.charAt(++at));
                else if (!inQuotes && (next == '{' || next == '}' || next == '\\')) throw malformed();
                else if (inQuotes || !element.isEmpty() || !Character.isWhitespace(next)) element.append(next);
                if (next == '"' || next == '\\') keptLength = element.length();
            }
            String value = element.substring(
                    0, Math.max(keptLength, element.toString().stripTrailing().length()));
            if (inQuotes || (keptLength < 0 && value.isEmpty())) throw malformed();
            elements.add(keptLength < 0 && value.equalsIgnoreCase("null") ? null : value);
        }
        return elements;
    }

    static String postgres(List<@Nullable String> elements) {
        StringJoiner text = new StringJoiner(",", "{", "}");
        for (String element : elements)
            text.add(element == null ? "NULL" : NEEDS_QUOTES.matcher(element).find() ? quoted(element) : element);
        return text.toString();
    }

    static String engine(List<@Nullable String> elements) {
        StringBuilder text = new StringBuilder("[");
        for (String element : elements)
            text.append(text.length() > 1 ? "," : "").append(element == null ? "NULL" : quoted(element));
        return text.append(']').toString();
    }

    private static String quoted(String element) {
        return '"' + element.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    private static PgError malformed() {
        return new PgError(
                SqlState.INVALID_TEXT, "malformed array: write it with one dimension, as in {1,2} or {\"a b\",NULL}");
    }
}
