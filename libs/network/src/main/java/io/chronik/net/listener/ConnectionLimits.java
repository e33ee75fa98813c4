package io.chronik.net.listener;

import io.chronik.net.MaxConnectionsPerIp;
import java.net.InetAddress;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/// Enforces `max.connections` and `max.connections.per.ip`. Thread-safe.
final class ConnectionLimits {
    private final int max;
    private final MaxConnectionsPerIp maxPerIp;
    private final AtomicInteger total = new AtomicInteger();
    private final ConcurrentHashMap<InetAddress, Integer> perIp = new ConcurrentHashMap<>();
    private volatile boolean admits = true;

    ConnectionLimits(int max, MaxConnectionsPerIp maxPerIp) {
        this.max = max;
        this.maxPerIp = maxPerIp;
    }

    /// Whether new connections are accepted at all.
    boolean admits() {
        return admits;
    }

    void admit(boolean accepting) {
        admits = accepting;
    }

    /// Returns true if the connection is within the limits; it is then counted until [#release].
    boolean tryAcquire(InetAddress peer) {
        if (total.incrementAndGet() > max) {
            total.decrementAndGet();
            return false;
        }
        if (perIp.merge(peer, 1, Integer::sum) > maxPerIp.of(peer)) {
            release(peer);
            return false;
        }
        return true;
    }

    void release(InetAddress peer) {
        perIp.computeIfPresent(peer, (_, count) -> count == 1 ? null : count - 1);
        if (total.decrementAndGet() == 0) {
            synchronized (this) {
                notifyAll();
            }
        }
    }

    /// Waits at most `boundMs` for all connections to close.
    synchronized void awaitNone(long boundMs) throws InterruptedException {
        long deadlineNs = System.nanoTime() + boundMs * 1_000_000L;
        for (long restMs = boundMs; total.get() > 0 && restMs > 0; ) {
            wait(restMs);
            restMs = (deadlineNs - System.nanoTime()) / 1_000_000L;
        }
    }

    int total() {
        return total.get();
    }
}
