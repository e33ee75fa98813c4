package io.chronik.server.net.tls;

import io.chronik.server.logging.LogGate;
import io.chronik.server.net.NetListener;
import java.net.InetAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Counts who does not get through TLS on one listener, and says why in the log.
public final class TlsRefusals {
    private static final Logger LOG = LoggerFactory.getLogger(TlsRefusals.class);

    private final String listener;
    private final NetListener metrics;
    /// Of its own: no other listener's fill it.
    private final LogGate lines = new LogGate(LOG, Level.WARN);

    public TlsRefusals(String listener, NetListener metrics) {
        this.listener = listener;
        this.metrics = metrics;
    }

    public void add(InetAddress peer, String reason) {
        metrics.onTlsRefused(listener);
        lines.line()
                .addKeyValue("listener", listener)
                .addKeyValue("peer", peer.getHostAddress())
                .addKeyValue("reason", reason)
                .log("connection refused: TLS");
    }
}
