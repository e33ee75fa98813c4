package io.chronik.partitions.api;

import io.chronik.net.ClientRequest;
import io.chronik.net.RequestHandler;
import org.apache.kafka.common.protocol.ApiKeys;

/// Watches the requests of authenticated clients before they are authorized, and their responses as they are sent.
/// It changes neither. It is called on event loops and lanes, so it must be cheap and never throw.
@FunctionalInterface
public interface RequestObserver {
    RequestObserver NONE = request -> request;

    /// Returns `request`, or a wrapper through which the observer sees the response. On the connection's event loop.
    ClientRequest observe(ClientRequest request);

    /// `handler`, with all its requests observed.
    default RequestHandler around(RequestHandler handler) {
        return new RequestHandler() {
            @Override
            public void handle(ClientRequest request) {
                handler.handle(observe(request));
            }

            @Override
            public boolean serves(ApiKeys api, short version) {
                return handler.serves(api, version);
            }
        };
    }
}
