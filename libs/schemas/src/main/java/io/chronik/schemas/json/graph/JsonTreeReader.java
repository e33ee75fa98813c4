package io.chronik.schemas.json.graph;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.schemas.SchemaLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/// Reads exactly one JSON value into a tree, with exact numbers, and within limits that keep the tree small and
/// arithmetic on its numbers fast.
public final class JsonTreeReader {
    public static final int MAX_VALUES = 500_000;

    /// Applies to the digits of a number, and to its exponent.
    static final int MAX_DIGITS = 500;

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /// The message has the place and the reason, and no value from the text.
    public static final class MalformedJsonException extends Exception {
        private static final long serialVersionUID = 1;

        private MalformedJsonException(String message) {
            super(message, null, false, false);
        }
    }

    public enum DuplicateNames {
        REJECT,
        KEEP_LAST
    }

    private final JsonParser parser;
    private final DuplicateNames duplicates;
    private int valueCount;

    private JsonTreeReader(JsonParser parser, DuplicateNames duplicates) {
        this.parser = parser;
        this.duplicates = duplicates;
    }

    public static JsonNode read(String json, DuplicateNames duplicates) throws MalformedJsonException {
        try (JsonParser parser = JsonText.FACTORY.createParser(json)) {
            return new JsonTreeReader(parser, duplicates).document();
        } catch (IOException unexpected) {
            throw new UncheckedIOException(unexpected);
        }
    }

    /// Reads text that this package has printed.
    public static JsonNode reread(String json) {
        try {
            return read(json, DuplicateNames.KEEP_LAST);
        } catch (MalformedJsonException unexpected) {
            throw new IllegalStateException(unexpected);
        }
    }

    /// The value itself and all values inside it.
    public static int countValues(JsonNode json) {
        int count = 1;
        for (JsonNode child : json) count += countValues(child);
        return count;
    }

    private JsonNode document() throws IOException, MalformedJsonException {
        try {
            JsonNode value = value(parser.nextToken(), 1);
            if (parser.nextToken() != null) throw malformed("more text follows the JSON value");
            return value;
        } catch (JsonEOFException cutOff) {
            throw cutOff();
        } catch (StreamConstraintsException tooLong) {
            throw malformed("a number or a property name is too long");
        } catch (JsonProcessingException syntax) {
            // Jackson's message quotes the text, which may be a record.
            JsonLocation location = syntax.getLocation();
            throw malformed(
                    location == null ? parser.currentLocation() : location,
                    "not valid JSON; check the quotes, commas and brackets");
        }
    }

    private JsonNode value(@Nullable JsonToken token, int depth) throws IOException, MalformedJsonException {
        if (token == null) throw cutOff();
        if (++valueCount > MAX_VALUES) throw malformed("the JSON has more than " + MAX_VALUES + " values");
        if (token.isStructStart() && depth > SchemaLimits.MAX_DEPTH) {
            throw malformed("the JSON is nested more than " + SchemaLimits.MAX_DEPTH + " levels deep");
        }
        return switch (token) {
            case START_OBJECT -> object(depth);
            case START_ARRAY -> array(depth);
            case VALUE_STRING -> NODES.textNode(parser.getText());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number(token);
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(token == JsonToken.VALUE_TRUE);
            default -> NODES.nullNode();
        };
    }

    private ObjectNode object(int depth) throws IOException, MalformedJsonException {
        ObjectNode object = NODES.objectNode();
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            if (duplicates == DuplicateNames.REJECT && object.has(name)) {
                throw malformed("the object has the property " + JsonText.quoted(name) + " twice");
            }
            object.set(name, value(parser.nextToken(), depth + 1));
        }
        return object;
    }

    private ArrayNode array(int depth) throws IOException, MalformedJsonException {
        ArrayNode array = NODES.arrayNode();
        for (JsonToken token = parser.nextToken(); token != JsonToken.END_ARRAY; token = parser.nextToken()) {
            array.add(value(token, depth + 1));
        }
        return array;
    }

    private JsonNode number(JsonToken token) throws IOException, MalformedJsonException {
        if (token == JsonToken.VALUE_NUMBER_INT && parser.getNumberType() != JsonParser.NumberType.BIG_INTEGER) {
            return NODES.numberNode(parser.getLongValue());
        }
        BigDecimal number;
        try {
            number = new BigDecimal(parser.getText());
        } catch (NumberFormatException exponentOverflow) {
            throw numberTooLarge();
        }
        long exponent = (long) number.precision() - number.scale() - 1;
        if (number.precision() > MAX_DIGITS || Math.abs(exponent) > MAX_DIGITS) throw numberTooLarge();
        return DecimalNode.valueOf(number);
    }

    private MalformedJsonException numberTooLarge() {
        return malformed("a number has more than " + MAX_DIGITS + " digits, or an exponent beyond " + MAX_DIGITS);
    }

    private MalformedJsonException cutOff() {
        return malformed(parser.currentLocation(), "the JSON ends before its value is complete");
    }

    private MalformedJsonException malformed(String reason) {
        return malformed(parser.currentTokenLocation(), reason);
    }

    private static MalformedJsonException malformed(JsonLocation at, String reason) {
        return new MalformedJsonException("line " + at.getLineNr() + ", column " + at.getColumnNr() + ": " + reason);
    }
}
