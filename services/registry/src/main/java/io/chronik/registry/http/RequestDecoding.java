package io.chronik.registry.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Request;
import io.chronik.schemas.protocol.RegistryRequest;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Turns an HTTP request into a [RegistryRequest].
final class RequestDecoding {
    private RequestDecoding() {}

    /// @throws HttpError if the request is not valid UTF-8, or its body has another media type than JSON
    static RegistryRequest decode(Request request) {
        if (request.body().hasRemaining()) {
            MediaTypes.requireJson(request.header("Content-Type"));
        }
        return new RegistryRequest(
                request.isRead() ? "GET" : request.method(),
                segments(request.path()),
                parameters(request.query()),
                utf8(request.body().duplicate(), "body").replaceFirst("^\\x{feff}", ""));
    }

    /// The path is split before it is decoded, so that `%2F` stays inside a subject.
    private static List<String> segments(String path) {
        if (path.equals("/")) {
            return List.of();
        }
        return Stream.of(path.substring(1).split("/", -1))
                .map(segment -> unescape(segment.replace("+", "%2B"), "path"))
                .toList();
    }

    private static Map<String, List<String>> parameters(String query) {
        Map<String, List<String>> parameters = new HashMap<>();
        for (String pair : query.split("&", -1)) {
            if (!pair.isEmpty()) {
                String[] parts = pair.split("=", 2);
                parameters
                        .computeIfAbsent(unescape(parts[0], "query"), _ -> new ArrayList<>())
                        .add(parts.length == 2 ? unescape(parts[1], "query") : "");
            }
        }
        return parameters;
    }

    /// The port has checked the syntax of the escapes. Decoding them as UTF-8 at once would replace invalid bytes, and
    /// so give two names to one subject.
    private static String unescape(String text, String place) {
        return utf8(ISO_8859_1.encode(URLDecoder.decode(text, ISO_8859_1)), place);
    }

    private static String utf8(ByteBuffer bytes, String place) {
        try {
            return UTF_8.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException invalid) {
            throw new HttpError(400, "the request's " + place + " is not valid UTF-8");
        }
    }
}
