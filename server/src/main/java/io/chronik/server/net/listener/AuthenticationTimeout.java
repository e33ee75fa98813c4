package io.chronik.server.net.listener;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.chronik.server.net.ConnectionAuthenticator;
import java.net.InetAddress;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// The time in which a connection has to say who it is: by its certificate, by a login or, where neither is needed, by
/// asking for something. Until then it is one of the [UnauthenticatedConnections]. On its event loop, but for what
/// those call.
final class AuthenticationTimeout implements UnauthenticatedConnections.Entry {
    private final KafkaConnection connection;
    private final NetworkResources shared;
    private boolean awaited;
    /// The handshake is under way, which has a clock of its own.
    private boolean inTls;
    private long endNs;
    private boolean sentAway;

    AuthenticationTimeout(KafkaConnection connection, NetworkResources shared) {
        this.connection = connection;
        this.shared = shared;
    }

    void begin(boolean withTls) {
        inTls |= withTls;
        if (awaited) return;
        awaited = true;
        endNs = System.nanoTime() + MILLISECONDS.toNanos(shared.settings().authenticationTimeoutMs());
        connection.takeMemoryFrom(shared.budgetOfStrangers(), true);
        shared.strangers().add(this);
    }

    void extend(long byNs) {
        endNs += byNs;
    }

    long leftMs() {
        return Math.max(1, NANOSECONDS.toMillis(endNs - System.nanoTime()));
    }

    /// `enough`: no login is needed any more.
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
        if (awaited) shared.strangers().remove(this);
        awaited = false;
    }

    boolean isLate(long nowNs) {
        return awaited && !inTls && !connection.isHeld() && nowNs - endNs > 0;
    }

    /// Whether others took its place. That has been told, whatever becomes of its handshake.
    boolean isSentAway() {
        return sentAway;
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
    public void sendAway() {
        connection.client().eventLoop().execute(() -> {
            if (!awaited) return;
            sentAway = true;
            connection.reject("too many unauthenticated connections; this was the oldest from the address with the most");
        });
    }
}
