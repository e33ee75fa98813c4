package io.chronik.net;

import org.apache.kafka.common.protocol.ApiKeys;

/// Receives network metrics. Called on event loops, so it must be cheap, take no locks and never throw.
public interface NetworkMeter {
    /// A response was written, or the request needed none. `localNs` was spent in the handler's call, `remoteNs`
    /// from there until the response was ready, and `sendNs` from then until it was written.
    void onResponse(ApiKeys api, int requestBytes, long replyBytes, long localNs, long remoteNs, long sendNs);

    void onConnections(String listener, int delta);

    /// A connection failed its TLS handshake.
    void onTlsRejected(String listener);

    /// Records nothing.
    NetworkMeter NONE = new NetworkMeter() {
        @Override
        public void onResponse(
                ApiKeys api, int requestBytes, long replyBytes, long localNs, long remoteNs, long sendNs) {}

        @Override
        public void onConnections(String listener, int delta) {}

        @Override
        public void onTlsRejected(String listener) {}
    };
}
