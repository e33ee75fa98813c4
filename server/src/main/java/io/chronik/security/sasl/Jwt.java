package io.chronik.security.sasl;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A signed token as it is on the wire (RFC 7515, compact): `header.claims.signature`, each in Base64 without padding.
/// Nothing in it is true before the signature has been checked.
@SuppressWarnings("ArrayRecordComponent") // Compared by nobody.
record Jwt(JsonNode header, JsonNode claims, byte[] signed, byte[] signature) {
    /// The text is for the log, and holds nothing of the token.
    static final class Malformed extends Exception {
        private static final long serialVersionUID = 1L;

        Malformed(String message) {
            super(message, null, false, false);
        }
    }

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    static Jwt parse(String token) throws Malformed {
        int first = token.indexOf('.');
        int last = token.lastIndexOf('.');
        if (first < 0 || first == last || token.indexOf('.', first + 1) != last)
            throw new Malformed("malformed token: not three parts");
        return new Jwt(
                object(bytes(token.substring(0, first))),
                object(bytes(token.substring(first + 1, last))),
                token.substring(0, last).getBytes(StandardCharsets.US_ASCII),
                bytes(token.substring(last + 1)));
    }

    /// A JSON object, none of whose names is there twice.
    static JsonNode object(byte[] json) throws Malformed {
        try {
            JsonNode parsed = JSON.readTree(json);
            if (parsed.isObject()) return parsed;
        } catch (JacksonException | StackOverflowError notJson) {
            // Told below.
        }
        throw new Malformed("malformed token: not JSON");
    }

    /// There is one text for them only: the last character may have bits that mean nothing, which must be zero.
    static byte[] bytes(String base64) throws Malformed {
        try {
            byte[] bytes = Base64.getUrlDecoder().decode(base64);
            if (Base64.getUrlEncoder().withoutPadding().encodeToString(bytes).equals(base64)) return bytes;
        } catch (IllegalArgumentException notBase64) {
            // Told below.
        }
        throw new Malformed("malformed token: not Base64");
    }

    /// Empty when it is not there, or no text.
    static String text(JsonNode object, String name) {
        JsonNode value = object.path(name);
        return value.isString() ? value.stringValue() : "";
    }
}
