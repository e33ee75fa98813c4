package io.chronik.server.api;

import io.chronik.server.net.ClientRequest;
import org.apache.kafka.common.protocol.ApiKeys;

/// What stands before the handlers of a listener. Any thread.
public interface RequestInterceptor {
    /// Lets everything through: for the internal listener, which only nodes reach.
    RequestInterceptor OPEN = new RequestInterceptor() {
        @Override
        public void check(ApiKeys api) {}

        @Override
        public void intercept(ClientRequest request, ApiHandler handler) {
            handler.handle(request);
        }
    };

    /// @throws IllegalArgumentException when it does not know what `api` needs: then that can't be served
    void check(ApiKeys api);

    /// Answers, or lets `handler` answer, perhaps a part of the request.
    void intercept(ClientRequest request, ApiHandler handler);
}
