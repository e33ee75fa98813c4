package io.chronik.partitions.api;

import io.chronik.api.request.ApiHandler;
import io.chronik.net.ClientRequest;
import org.apache.kafka.common.protocol.ApiKeys;

/// Sees every request of a listener before its handler, for instance to authorize it. Thread-safe.
public interface RequestInterceptor {
    /// Passes every request on. For the internal listener, which only nodes can reach.
    RequestInterceptor OPEN = new RequestInterceptor() {
        @Override
        public void check(ApiKeys api) {}

        @Override
        public void intercept(ClientRequest request, ApiHandler handler) {
            handler.handle(request);
        }
    };

    /// Called when a handler is registered.
    ///
    /// @throws IllegalArgumentException if the interceptor does not know how to authorize `api`, which then cannot
    ///     be served
    void check(ApiKeys api);

    /// Responds to the request, or passes all or part of it to `handler`.
    void intercept(ClientRequest request, ApiHandler handler);
}
