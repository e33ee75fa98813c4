package io.chronik.http.protocol;

import io.netty.channel.Channel;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;

/// The connections of a port. Only a request shows whether a connection is a probe's, so a new connection is always
/// accepted. At the limit, it replaces the one that has been without an admitted request for longest. Runs on the
/// port's only event loop.
final class OpenConnections {
    /// The connections that are reserved for probes, and as many for monitoring.
    static final int RESERVED = 32;

    private final int maxRequests;
    private final Set<Channel> probes = new HashSet<>();
    private final Set<Channel> monitoring = new HashSet<>();
    private final Map<Channel, InetAddress> others = new HashMap<>();
    private final Map<InetAddress, Integer> othersByAddress = new HashMap<>();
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
    void admit(Channel connection, InetAddress address, RequestKind kind) {
        replaceable.addLast(connection);
        switch (kind) {
            case PROBE -> {
                if (probes.size() >= RESERVED) return;
                probes.add(connection);
            }
            case MONITORING -> {
                if (monitoring.size() >= RESERVED) throw busy(RESERVED + " monitoring requests at a time");
                monitoring.add(connection);
            }
            case OTHER -> admitOther(connection, address);
        }
        replaceable.remove(connection);
    }

    /// The last sixteenth is for addresses with few requests, so a proxy can use the rest and shuts nobody out.
    private void admitOther(Channel connection, InetAddress address) {
        int free = maxRequests - others.size();
        int kept = maxRequests / 16;
        if (free <= 0) throw busy(maxRequests + " HTTP requests at a time");
        if (free <= kept && othersByAddress.getOrDefault(address, 0) >= free)
            throw busy(maxRequests + " HTTP requests at a time, and keeps the last " + free + " for other addresses");
        others.put(connection, address);
        othersByAddress.merge(address, 1, Integer::sum);
    }

    private static HttpError busy(String limit) {
        return new HttpError(503, "this node is busy: it serves at most " + limit + "; try again");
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
        InetAddress address = others.remove(connection);
        if (address == null) return probes.remove(connection) || monitoring.remove(connection);
        if (othersByAddress.merge(address, -1, Integer::sum) == 0) othersByAddress.remove(address);
        return true;
    }

    private int count() {
        return probes.size() + monitoring.size() + others.size() + replaceable.size();
    }
}
