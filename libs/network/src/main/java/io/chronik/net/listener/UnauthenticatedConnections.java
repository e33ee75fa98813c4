package io.chronik.net.listener;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/// Bounds the connections that have not authenticated yet or, where no authentication is required, have not sent a
/// request. Beyond the limit, it evicts the oldest connection of the IP address that has the most. So a flood from
/// one address displaces only its own connections. Thread-safe.
final class UnauthenticatedConnections {
    /// An unauthenticated connection.
    interface Entry {
        InetAddress peer();

        /// Whether the node is checking its credentials. The client cannot speed that up, so others are evicted
        /// first.
        boolean isHeld();

        /// Closes the connection, which is no longer counted. Thread-safe.
        void evict();
    }

    private static final int MOST_PASSED_OVER = 16;
    private static final int NETWORK_BYTES = 8;

    private final int most;
    /// The connections of each address, oldest first.
    private final Map<Object, Set<Entry>> byOrigin = new HashMap<>();

    private int count;

    UnauthenticatedConnections(int most) {
        this.most = most;
    }

    void add(Entry one) {
        Entry tooMany;
        synchronized (this) {
            if (!byOrigin.computeIfAbsent(origin(one), _ -> new LinkedHashSet<>())
                    .add(one)) return;
            if (++count <= most) return;
            tooMany = oldestIdle(largestGroup());
            remove(tooMany);
        }
        tooMany.evict();
    }

    synchronized void remove(Entry one) {
        Object origin = origin(one);
        Set<Entry> group = byOrigin.get(origin);
        if (group == null || !group.remove(one)) return;
        count--;
        if (group.isEmpty()) byOrigin.remove(origin);
    }

    private Set<Entry> largestGroup() {
        Set<Entry> largest = Set.of();
        for (Set<Entry> group : byOrigin.values()) if (group.size() > largest.size()) largest = group;
        return largest;
    }

    private static Entry oldestIdle(Set<Entry> group) {
        Iterator<Entry> oldest = group.iterator();
        Entry found = oldest.next();
        for (int passed = 0; found.isHeld() && oldest.hasNext() && passed < MOST_PASSED_OVER; passed++)
            found = oldest.next();
        return found;
    }

    /// IPv6 addresses are grouped by their /64 network, because one host usually controls all of it.
    private static Object origin(Entry one) {
        InetAddress peer = one.peer();
        return peer instanceof Inet6Address ? ByteBuffer.wrap(peer.getAddress(), 0, NETWORK_BYTES) : peer;
    }
}
