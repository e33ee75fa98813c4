package io.chronik.schemas.json.graph;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.base.JsonFactories;
import io.chronik.schemas.SchemaLimits;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Map;

/// Prints JSON that [JsonTreeReader] has accepted.
public final class JsonText {
    /// Jackson's table of field names is off, because it rejects documents with many colliding names.
    static final JsonFactory FACTORY = JsonFactories.create()
            .rebuild()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    private static final int MAX_PLAIN_DIGITS = 30;
    private static final int MAX_EXCERPT_CHARS = 100;

    private JsonText() {}

    /// The JSON without whitespace. Members keep their order, and numbers their spelling.
    public static String compact(String json) {
        return copy(json, false);
    }

    /// Unchanged if indentation would make it too large.
    public static String pretty(String json) {
        return copy(json, true);
    }

    /// Compact, with members sorted by name and one spelling for each number. Two values have the same text exactly
    /// if JSON Schema calls them equal.
    public static String sorted(JsonNode value) {
        var text = new StringBuilder();
        appendSorted(value, text);
        return escapeLoneSurrogates(text.toString());
    }

    /// Like [#sorted(JsonNode)], for a part of a payload.
    public static String sorted(JsonNode value, WorkBudget budget) {
        String text = sorted(value);
        budget.spend(5 + (value.isTextual() ? 1L : 10L) * text.length());
        return text;
    }

    /// Whether no object has a name twice.
    public static boolean hasUniqueNames(ByteBuffer json) {
        byte[] bytes = new byte[json.remaining()];
        json.get(json.position(), bytes);
        try (JsonParser parser = FACTORY.createParser(new String(bytes, UTF_8))) {
            parser.enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
            parser.nextToken();
            parser.skipChildren();
            return true;
        } catch (IOException duplicate) {
            return false;
        }
    }

    /// A user's text for a message: quoted, on one line, and shortened.
    public static String quoted(String text) {
        var quoted = new StringBuilder();
        appendString(excerpt(text), quoted);
        return quoted.toString();
    }

    public static String excerpt(String text) {
        return text.length() <= MAX_EXCERPT_CHARS ? text : text.substring(0, MAX_EXCERPT_CHARS) + "...";
    }

    public static String number(BigDecimal number) {
        BigDecimal shortest = number.stripTrailingZeros();
        boolean plain =
                shortest.scale() <= MAX_PLAIN_DIGITS && shortest.precision() - shortest.scale() <= MAX_PLAIN_DIGITS;
        return plain ? shortest.toPlainString() : shortest.toString();
    }

    private static String copy(String json, boolean pretty) {
        var text = new StringWriter();
        try (JsonParser parser = FACTORY.createParser(json);
                JsonGenerator generator = FACTORY.createGenerator(text)) {
            if (pretty) generator.setPrettyPrinter(prettyPrinter());
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (pretty && text.getBuffer().length() > SchemaLimits.MAX_DECODED_CHARS) return json;
                if (token.isNumeric()) generator.writeNumber(parser.getText());
                else generator.copyCurrentEvent(parser);
            }
        } catch (IOException unexpected) {
            throw new UncheckedIOException(unexpected);
        }
        return escapeLoneSurrogates(text.toString());
    }

    private static DefaultPrettyPrinter prettyPrinter() {
        var indenter = new DefaultIndenter("  ", "\n");
        Separators separators = Separators.createDefaultInstance()
                .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
                .withObjectEmptySeparator("")
                .withArrayEmptySeparator("");
        return new DefaultPrettyPrinter(separators).withObjectIndenter(indenter).withArrayIndenter(indenter);
    }

    private static void appendSorted(JsonNode value, StringBuilder text) {
        if (value.isObject()) {
            text.append('{');
            String separator = "";
            for (var member :
                    value.propertyStream().sorted(Map.Entry.comparingByKey()).toList()) {
                appendString(member.getKey(), text.append(separator));
                appendSorted(member.getValue(), text.append(':'));
                separator = ",";
            }
            text.append('}');
        } else if (value.isArray()) {
            text.append('[');
            for (int i = 0; i < value.size(); i++) appendSorted(value.get(i), text.append(i == 0 ? "" : ","));
            text.append(']');
        } else if (value.isTextual()) {
            appendString(value.textValue(), text);
        } else {
            text.append(value.isBigDecimal() || value.isBigInteger() ? number(value.decimalValue()) : value.asText());
        }
    }

    private static void appendString(String value, StringBuilder text) {
        JsonStringEncoder.getInstance().quoteAsString(value, text.append('"'));
        text.append('"');
    }

    /// Half of a surrogate pair is valid in JSON as an escape, but has no encoding in UTF-8.
    private static String escapeLoneSurrogates(String json) {
        int first = 0;
        while (first < json.length() && !Character.isSurrogate(json.charAt(first))) first++;
        if (first == json.length()) return json;
        var text = new StringBuilder(json.length());
        json.codePoints().forEach(point -> {
            if (Character.getType(point) == Character.SURROGATE) text.append("\\u" + Integer.toHexString(point));
            else text.appendCodePoint(point);
        });
        return text.toString();
    }
}
