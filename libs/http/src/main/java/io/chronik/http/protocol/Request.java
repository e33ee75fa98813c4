package io.chronik.http.protocol;

import io.netty.handler.codec.http.HttpHeaders;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// An HTTP request. `path` and `query` are still percent-encoded; `query` is empty when there is none.
public record Request(
        String method, String path, String query, HttpHeaders headers, ByteBuffer body, Client client, Waiter waiter) {
    /// The methods that the server implements.
    public static final String METHODS = "GET, HEAD, POST, PUT, PATCH, DELETE, OPTIONS";

    /// How the client sent the request: as the connection shows it, or as a trusted proxy reports it.
    ///
    /// @param host the host and port that the client asked for; null when an HTTP/1.0 client named none
    /// @param isForwarded whether a trusted proxy has reported any of this
    public record Client(
            InetAddress address,
            boolean isEncrypted,
            @Nullable String host,
            boolean isForwarded) {}

    /// The client's end of the connection, for a handler that works for a long time.
    public interface Waiter {
        /// False once the client has closed the connection, or its sending side. Each call counts as progress of
        /// the response, so the handler needs a deadline of its own. Any thread.
        boolean isWaiting();
    }

    /// A request without a connection.
    public Request(String method, String path, String query, HttpHeaders headers, ByteBuffer body, Client client) {
        this(method, path, query, headers, body, client, () -> true);
    }

    /// Empty if the header is absent.
    public String header(String name) {
        return headers.get(name, "");
    }

    public boolean isRead() {
        return method.equals("GET") || method.equals("HEAD");
    }

    /// No resource here has an entity tag, so `If-Match` holds only as `*` (RFC 9110, section 13.1.1).
    public boolean failsIfMatch() {
        return headers.contains("If-Match") && !header("If-Match").equals("*");
    }

    /// `If-None-Match` fails only as `*`, for a resource that exists (RFC 9110, section 13.1.2).
    public boolean failsIfNoneMatch() {
        return header("If-None-Match").equals("*");
    }
}
