package io.chronik.net.listener;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.chronik.net.ConnectionAuthenticator;
import java.net.InetAddress;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// The deadline by which a new connection must authenticate, with a certificate or SASL. Where neither is required,
/// it must send a request. Until then it is one of the [UnauthenticatedConnections]. Runs on the connection's event
/// loop, except for the methods that [UnauthenticatedConnections] calls.
final class AuthenticationTimeout implements UnauthenticatedConnections.Entry {
    private final KafkaConnection connection;
    private final NetworkResources shared;
    private boolean awaited;
    /// The TLS handshake is in progress. It has a timeout of its own.
    private boolean inTls;
    private long endNs;
    private boolean evicted;

    AuthenticationTimeout(KafkaConnection connection, NetworkResources shared) {
        this.connection = connection;
        this.shared = shared;
    }

    void begin(boolean withTls) {
        inTls |= withTls;
        if (awaited) return;
        awaited = true;
        endNs = System.nanoTime() + MILLISECONDS.toNanos(shared.settings().authenticationTimeoutMs());
        connection.takeMemoryFrom(shared.unauthenticatedBudget(), true);
        shared.unauthenticated().add(this);
    }

    void extend(long byNs) {
        endNs += byNs;
    }

    long leftMs() {
        return Math.max(1, NANOSECONDS.toMillis(endNs - System.nanoTime()));
    }

    /// `enough`: no SASL authentication is required any more.
    void onPrincipal(KafkaPrincipal principal, boolean enough) {
        inTls = false;
        if (awaited && enough && !principal.equals(KafkaPrincipal.ANONYMOUS)) end();
    }

    void onRequest(ApiKeys api, boolean enough) {
        if (awaited && enough && !ConnectionAuthenticator.precedesAuthentication(api)) end();
    }

    private void end() {
        onClosed();
        connection.takeMemoryFrom(shared.budget(), false);
    }

    void onClosed() {
        if (awaited) shared.unauthenticated().remove(this);
        awaited = false;
    }

    boolean isLate(long nowNs) {
        return awaited && !inTls && !connection.isHeld() && nowNs - endNs > 0;
    }

    /// Whether the connection was evicted for a newer one. That has been logged, so its failed handshake need not
    /// be.
    boolean isEvicted() {
        return evicted;
    }

    @Override
    public InetAddress peer() {
        return connection.client().peer();
    }

    @Override
    public boolean isHeld() {
        return connection.isHeld();
    }

    @Override
    public void evict() {
        connection.client().eventLoop().execute(() -> {
            if (!awaited) return;
            evicted = true;
            connection.reject(
                    "too many unauthenticated connections; this was the oldest from the address with the most");
        });
    }
}
