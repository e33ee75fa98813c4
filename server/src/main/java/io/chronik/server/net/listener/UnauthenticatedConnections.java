package io.chronik.server.net.listener;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/// The connections of which nobody knows yet who they are: they have not logged in or, where they need not, not asked
/// for anything. When there are too many, the oldest goes of the address that has most of them: a crowd that never
/// logs in has itself to blame, and who comes from elsewhere is left alone. Any thread.
final class UnauthenticatedConnections {
    /// One of them.
    interface Entry {
        InetAddress peer();

        /// Its login is being looked at, which nobody but this node can make faster.
        boolean isHeld();

        /// Any thread. It is no longer counted.
        void sendAway();
    }

    private static final int MOST_PASSED_OVER = 16;
    private static final int NETWORK_BYTES = 8;

    private final int most;
    /// Those of an address from the oldest on.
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
            tooMany = oldestIdle(largestCrowd());
            remove(tooMany);
        }
        tooMany.sendAway();
    }

    synchronized void remove(Entry one) {
        Object origin = origin(one);
        Set<Entry> crowd = byOrigin.get(origin);
        if (crowd == null || !crowd.remove(one)) return;
        count--;
        if (crowd.isEmpty()) byOrigin.remove(origin);
    }

    private Set<Entry> largestCrowd() {
        Set<Entry> largest = Set.of();
        for (Set<Entry> crowd : byOrigin.values()) if (crowd.size() > largest.size()) largest = crowd;
        return largest;
    }

    private static Entry oldestIdle(Set<Entry> crowd) {
        Iterator<Entry> oldest = crowd.iterator();
        Entry found = oldest.next();
        for (int passed = 0; found.isHeld() && oldest.hasNext() && passed < MOST_PASSED_OVER; passed++)
            found = oldest.next();
        return found;
    }

    /// Whoever has one IPv6 address has all of its network.
    private static Object origin(Entry one) {
        InetAddress peer = one.peer();
        return peer instanceof Inet6Address ? ByteBuffer.wrap(peer.getAddress(), 0, NETWORK_BYTES) : peer;
    }
}
