package io.chronik.http.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.protocol.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.TreeMap;

/// An HTTP response whose body has not been written yet.
///
/// @param type the media type of the body
/// @param isCompressible whether to use gzip for a client that accepts it
/// @param headers in addition to those that every response has
public record Response(int status, String type, boolean isCompressible, Map<String, String> headers, Body body) {
    public static final String JSON = "application/json";

    @FunctionalInterface
    public interface Body {
        void writeTo(OutputStream out) throws IOException;

        /// Frees what the body holds. Called when the response has ended, even if the body was never written.
        default void release() {}
    }

    public static Response text(int status, String text) {
        return new Response(
                status, "text/plain; charset=utf-8", false, Map.of(), out -> out.write(text.getBytes(UTF_8)));
    }

    public static Response compressible(String type, Body body) {
        return new Response(200, type, true, Map.of(), body);
    }

    /// One line of JSON. All JSON that the HTTP port sends is written here.
    public static Body jsonBody(Object value) {
        return out -> {
            Json.send(value, out);
            out.write('\n');
        };
    }

    /// The response to OPTIONS, or to a method that is not among the `allowed` ones.
    public static Response allowing(Request request, String allowed) {
        Response response = request.method().equals("OPTIONS")
                ? text(204, "")
                : new HttpError(405, "method not allowed; this path supports " + allowed).toResponse(request.path());
        return response.withHeader("Allow", allowed);
    }

    public Response withHeader(String name, String value) {
        Map<String, String> all = new TreeMap<>(headers);
        all.put(name, value);
        return new Response(status, type, isCompressible, all, body);
    }
}
