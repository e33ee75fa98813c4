package io.chronik.schemas.avro;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.schemas.BoundedText;
import io.chronik.schemas.ExactNumberParser;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.SchemaLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// Reads and writes the JSON of schemas and of payloads, within the limits.
final class AvroJson {
    /// One level of types takes up to four of JSON: a record, its fields, a field and a union.
    private static final int MAX_JSON_DEPTH = 5 * SchemaLimits.MAX_DEPTH;

    private static final ObjectMapper MAPPER = new ObjectMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_JSON_DEPTH)
                    .build())
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
            .build());
    private static final ObjectReader SCHEMAS = MAPPER.reader().with(JsonReadFeature.ALLOW_JAVA_COMMENTS);
    private static final ObjectReader PAYLOADS = MAPPER.reader()
            .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES);

    private AvroJson() {}

    static JsonNode readSchema(String text) throws InvalidSchemaException {
        try {
            return read(SCHEMAS, text, UnaryOperator.identity());
        } catch (SyntaxError e) {
            throw new InvalidSchemaException(e.getMessage() + e.detail);
        }
    }

    static JsonNode readPayload(String text) throws InvalidPayloadException {
        try {
            return read(PAYLOADS, text, ExactNumberParser::new);
        } catch (SyntaxError e) {
            throw new InvalidPayloadException(String.valueOf(e.getMessage()));
        }
    }

    static JsonGenerator generator(Writer out) throws IOException {
        return MAPPER.createGenerator(out);
    }

    /// Valid JSON with one attribute on each line, or unchanged if indentation would make it too large.
    static String pretty(String json) {
        DefaultIndenter lines = new DefaultIndenter("  ", "\n");
        Separators separators = Separators.createDefaultInstance()
                .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
                .withObjectEmptySeparator("")
                .withArrayEmptySeparator("");
        BoundedText out = new BoundedText();
        try {
            MAPPER.writer(new DefaultPrettyPrinter(separators)
                            .withObjectIndenter(lines)
                            .withArrayIndenter(lines))
                    .writeValue(out, MAPPER.readTree(json));
            return out.toString();
        } catch (IOException tooLarge) {
            return json;
        }
    }

    static void sortKeys(JsonNode json) {
        json.forEach(AvroJson::sortKeys);
        if (json instanceof ObjectNode object) {
            Map<String, JsonNode> sorted = new TreeMap<>();
            object.properties().forEach(entry -> sorted.put(entry.getKey(), entry.getValue()));
            object.removeAll().setAll(sorted);
        }
    }

    private static JsonNode read(ObjectReader reader, String text, UnaryOperator<JsonParser> numbers)
            throws SyntaxError {
        try (JsonParser parser = numbers.apply(reader.createParser(text))) {
            try {
                JsonNode json = reader.readTree(parser);
                if (json == null) {
                    throw new SyntaxError(parser.currentLocation(), "expected a JSON value", "");
                }
                if (parser.nextToken() != null) {
                    throw new SyntaxError(parser.currentTokenLocation(), "there is more text after the JSON value", "");
                }
                return json;
            } catch (StreamConstraintsException | NumberFormatException e) {
                String reason = parser.getParsingContext().getNestingDepth() >= MAX_JSON_DEPTH
                        ? "nested more than " + SchemaLimits.MAX_DEPTH + " levels deep"
                        : "a number, key or string is too long";
                throw new SyntaxError(parser.currentLocation(), reason, "");
            } catch (JsonProcessingException e) {
                String detail = String.valueOf(e.getOriginalMessage());
                String reason = detail.startsWith("Duplicate field") ? "an object has a key twice" : "not valid JSON";
                int source = detail.indexOf("[Source:");
                int end = source < 0 ? -1 : detail.lastIndexOf(" (", source);
                throw new SyntaxError(
                        parser.currentLocation(), reason, ": " + (end < 0 ? detail : detail.substring(0, end)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class SyntaxError extends Exception {
        private static final long serialVersionUID = 1;

        /// Jackson's description, which may quote the text.
        private final String detail;

        SyntaxError(JsonLocation at, String reason, String detail) {
            super("line " + at.getLineNr() + ", column " + at.getColumnNr() + ": " + reason, null, false, false);
            this.detail = detail;
        }
    }
}
