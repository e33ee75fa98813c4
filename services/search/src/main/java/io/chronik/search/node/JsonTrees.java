package io.chronik.search.node;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.chronik.base.JsonFactories;
import io.chronik.search.mapping.SearchRefused;
import java.io.IOException;
import java.io.UncheckedIOException;

/// Reads the JSON of requests and responses that the node has to change. Numbers keep all of their digits.
public final class JsonTrees {
    private static final JsonMapper MAPPER = JsonMapper.builder(JsonFactories.create())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    /// A tree takes many times the memory of its text.
    private static final int MAX_REQUEST_CHARS = 1 << 20;

    private JsonTrees() {}

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    /// @throws SearchRefused unless the body is blank or one object
    public static ObjectNode request(String body) {
        requireSmall(body);
        try {
            if (body.isBlank()) return object();
            if (MAPPER.readTree(body) instanceof ObjectNode object) return object;
            throw new SearchRefused(400, "parsing_exception", "The request body must be a JSON object.");
        } catch (JsonProcessingException e) {
            throw new SearchRefused(
                    400, "parsing_exception", "The request body is not valid JSON: " + e.getOriginalMessage());
        }
    }

    static void requireSmall(String body) {
        if (body.length() > MAX_REQUEST_CHARS)
            throw new SearchRefused(
                    413, "illegal_argument_exception", "The request body is too large: the limit is 1 MiB.");
    }

    /// A response of the child. The `_source` of a hit stays text, so that records cannot inflate the tree.
    public static ObjectNode response(String json) {
        try (JsonParser parser = MAPPER.createParser(json.toCharArray())) {
            parser.disable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
            parser.nextToken();
            return (ObjectNode) read(parser, json, "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JsonNode read(JsonParser parser, String json, String path) throws IOException {
        if (path.equals("/hits/hits/_source")) {
            int from = (int) parser.currentTokenLocation().getCharOffset();
            parser.skipChildren();
            return MAPPER.getNodeFactory().rawValueNode(new RawValue(json.substring(from, (int)
                    parser.currentLocation().getCharOffset())));
        }
        if (parser.isExpectedStartObjectToken()) {
            ObjectNode object = object();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                parser.nextToken();
                object.set(name, read(parser, json, path + "/" + name));
            }
            return object;
        }
        if (!parser.isExpectedStartArrayToken())
            return MAPPER.reader()
                    .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .readTree(parser);
        ArrayNode array = MAPPER.createArrayNode();
        while (parser.nextToken() != JsonToken.END_ARRAY) array.add(read(parser, json, path));
        return array;
    }
}
