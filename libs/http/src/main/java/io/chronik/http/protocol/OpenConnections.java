package io.chronik.http.protocol;

import io.netty.channel.Channel;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;

/// The connections of a port. Only a request shows whether a connection is a probe's, so a new connection is always
/// accepted. At the limit, it replaces the one that has been without an admitted request for longest. Runs on the
/// port's only event loop.
final class OpenConnections {
    /// For probes, and as many for monitoring.
    static final int RESERVED = 32;

    private final int maxRequests;
    private final Set<Channel> probes = new HashSet<>();
    private final Set<Channel> monitoring = new HashSet<>();
    private final Set<Channel> others = new HashSet<>();
    private final SequencedSet<Channel> replaceable = new LinkedHashSet<>();

    OpenConnections(int maxRequests) {
        this.maxRequests = maxRequests;
    }

    void onOpened(Channel connection) {
        if (count() >= 2 * (maxRequests + RESERVED)) {
            // The first context skips the TLS handler, which would wait for the client to read.
            var first = replaceable.removeFirst().pipeline().firstContext();
            if (first != null) {
                var _ = first.close();
            }
        }
        replaceable.add(connection);
    }

    /// A probe is never rejected. Beyond the reserved connections, it stays replaceable.
    ///
    /// @throws HttpError if too many requests of this kind are in progress
    void admit(Channel connection, RequestKind kind) {
        Set<Channel> admitted = switch (kind) {
            case PROBE -> probes;
            case MONITORING -> monitoring;
            case OTHER -> others;
        };
        int max = kind == RequestKind.OTHER ? maxRequests : RESERVED;
        replaceable.remove(connection);
        if (admitted.size() < max) {
            admitted.add(connection);
            return;
        }
        replaceable.add(connection);
        if (kind == RequestKind.PROBE) return;
        throw new HttpError(
                503,
                "this node is busy: it serves at most " + max + (kind == RequestKind.OTHER ? " HTTP" : " monitoring")
                        + " requests at a time; try again");
    }

    /// Whether a response should end its connection. Unlike a replacement, that cannot cross the next request.
    boolean isCrowded() {
        return count() > maxRequests;
    }

    void onResponded(Channel connection) {
        if (release(connection)) replaceable.add(connection);
    }

    /// The last response has been sent, so this connection is the first to be replaced.
    void onFinished(Channel connection) {
        if (release(connection)) replaceable.addFirst(connection);
    }

    void onClosed(Channel connection) {
        if (!release(connection)) replaceable.remove(connection);
    }

    private boolean release(Channel connection) {
        return others.remove(connection) || probes.remove(connection) || monitoring.remove(connection);
    }

    private int count() {
        return probes.size() + monitoring.size() + others.size() + replaceable.size();
    }
}
