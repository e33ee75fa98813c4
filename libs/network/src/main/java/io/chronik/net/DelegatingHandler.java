package io.chronik.net;

import org.apache.kafka.common.protocol.ApiKeys;

/// The base class for handlers that intercept the requests of another handler, and serve the same APIs.
public abstract class DelegatingHandler implements RequestHandler {
    /// The wrapped handler.
    protected final RequestHandler requests;

    protected DelegatingHandler(RequestHandler requests) {
        this.requests = requests;
    }

    @Override
    public boolean serves(ApiKeys api, short version) {
        return requests.serves(api, version);
    }

    @Override
    public boolean isPipelined() {
        return requests.isPipelined();
    }

    @Override
    public boolean isAuthenticated() {
        return requests.isAuthenticated();
    }

    @Override
    public String rejectionReason() {
        return requests.rejectionReason();
    }
}
