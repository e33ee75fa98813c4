package io.chronik.http.protocol;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Ends a request with an error status. The message is one line for a person, and is sent to the client.
public final class HttpError extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int status;
    private final TreeMap<String, String> headers = new TreeMap<>();
    private final TreeMap<String, Object> details = new TreeMap<>();

    public HttpError(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    public HttpError withHeader(String name, String value) {
        headers.put(name, value);
        return this;
    }

    /// Adds a field to the JSON form of the error, for programs.
    public HttpError withDetail(String name, Object value) {
        details.put(name, value);
        return this;
    }

    public int status() {
        return status;
    }

    public Optional<Object> detail(String name) {
        return Optional.ofNullable(details.get(name));
    }

    /// The details for a format of another API, which passes these on.
    public Map<String, Object> details() {
        return Collections.unmodifiableMap(details);
    }

    public Response toJson() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("error", String.valueOf(getMessage()));
        fields.putAll(details);
        return new Response(status, Response.JSON, false, headers, Response.jsonBody(fields));
    }

    public Response toText() {
        Response text = Response.text(status, getMessage() + "\n");
        return new Response(status, text.type(), false, headers, text.body());
    }

    /// The response for a request that no route handles: JSON if the path belongs to the API, otherwise text.
    public Response toResponse(String path) {
        return path.contains("/v1/") ? toJson() : toText();
    }
}
