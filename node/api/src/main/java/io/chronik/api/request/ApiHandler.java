package io.chronik.api.request;

import io.chronik.net.ClientRequest;

/// Handles the requests of one API. It may run on an event loop, so it must not block. It responds immediately, or
/// later from any thread.
@FunctionalInterface
public interface ApiHandler {
    void handle(ClientRequest request);
}
