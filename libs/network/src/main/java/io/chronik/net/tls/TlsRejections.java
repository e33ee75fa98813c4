package io.chronik.net.tls;

import io.chronik.host.logging.RateLimitedLogger;
import io.chronik.net.NetworkMeter;
import java.net.InetAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Counts and logs the connections of one listener that were rejected during the TLS handshake.
public final class TlsRejections {
    private static final Logger LOG = LoggerFactory.getLogger(TlsRejections.class);

    private final String listener;
    private final NetworkMeter metrics;
    /// One per listener, so that the failures on one listener do not suppress those on another.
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
