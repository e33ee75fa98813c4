package io.chronik.server.http;

import io.netty.handler.codec.http.HttpHeaders;
import java.net.InetAddress;
import java.net.URI;
import java.nio.ByteBuffer;

/// What a client asks for.
public record Request(
        String method, URI target, HttpHeaders headers, ByteBuffer body, InetAddress from, boolean isEncrypted) {
    /// Empty when there is none.
    public String header(String name) {
        return headers.get(name, "");
    }
}
