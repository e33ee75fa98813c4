package io.chronik.server.net.tls;

import io.chronik.server.logging.RateLimitedLogger;
import io.chronik.server.net.NetworkMeter;
import java.net.InetAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Counts who does not get through TLS on one listener, and says why in the log.
public final class TlsRejections {
    private static final Logger LOG = LoggerFactory.getLogger(TlsRejections.class);

    private final String listener;
    private final NetworkMeter metrics;
    /// Of its own: no other listener's fill it.
    private final RateLimitedLogger lines = new RateLimitedLogger(LOG, Level.WARN);

    public TlsRejections(String listener, NetworkMeter metrics) {
        this.listener = listener;
        this.metrics = metrics;
    }

    public void add(InetAddress peer, String reason) {
        metrics.onTlsRejected(listener);
        lines.line()
                .addKeyValue("listener", listener)
                .addKeyValue("peer", peer.getHostAddress())
                .addKeyValue("reason", reason)
                .log("connection rejected: TLS handshake failed");
    }
}
