package io.chronik.links.fetch;

import io.chronik.base.ByteRateLimiter;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// This node's part of a link's throttle.
///
/// The nodes that lead the link's partitions tell each other their demand every second. Each takes an equal share,
/// plus a part of what the others leave unused, so a single busy partition can use the whole rate. A node that has not
/// reported is assumed to use its share. Pure, and owned by the link's thread.
final class LinkThrottle {
    /// The demand of a node that would fetch more if it could.
    static final long UNBOUNDED = Long.MAX_VALUE;

    private static final int MIN_FETCH_BYTES = 16 << 10;
    /// Small fetches spread the bytes evenly over a second.
    private static final int FETCHES_PER_SECOND = 8;

    private final ByteRateLimiter limiter;
    private final Map<Integer, Long> peerDemands = new TreeMap<>();
    private long linkBytesPerSecond;
    private long shareBytesPerSecond;
    private long periodStartMs;
    private long periodBytes;
    private boolean limited = true;

    LinkThrottle(long nowMs) {
        this.limiter = new ByteRateLimiter(0, nowMs);
        this.periodStartMs = nowMs;
    }

    /// `bytesPerSecond` is for the whole link, and 0 means no limit. `peers` are the other nodes that fetch for it.
    void configure(long bytesPerSecond, Set<Integer> peers, long nowMs) {
        linkBytesPerSecond = bytesPerSecond;
        peerDemands.keySet().retainAll(peers);
        for (int peer : peers) peerDemands.putIfAbsent(peer, UNBOUNDED);
        divide(nowMs);
    }

    /// The nodes whose demand matters.
    Set<Integer> peers() {
        return linkBytesPerSecond == 0 ? Set.of() : Set.copyOf(peerDemands.keySet());
    }

    void onPeerDemand(int peer, long bytesPerSecond, long nowMs) {
        if (peerDemands.replace(peer, Math.max(0, bytesPerSecond)) != null) divide(nowMs);
    }

    /// Max-min fairness: the smallest demands are met first, and the other nodes divide the rest equally.
    private void divide(long nowMs) {
        long[] demands =
                peerDemands.values().stream().mapToLong(Long::longValue).toArray();
        Arrays.sort(demands);
        long left = linkBytesPerSecond;
        int sharing = demands.length + 1;
        for (long demand : demands) {
            if (demand >= left / sharing) break;
            left -= demand;
            sharing--;
        }
        shareBytesPerSecond = Math.max(1, left / sharing);
        limiter.setRate(shareBytesPerSecond, nowMs);
    }

    /// The time until the next fetch may be sent.
    long delayMs(long nowMs) {
        long delayMs = linkBytesPerSecond == 0 ? 0 : limiter.usedUpForMs(nowMs);
        if (delayMs > 0) limited = true;
        return delayMs;
    }

    int fetchBytes(int unthrottledBytes) {
        if (linkBytesPerSecond == 0) return unthrottledBytes;
        return (int) Math.min(unthrottledBytes, Math.max(MIN_FETCH_BYTES, shareBytesPerSecond / FETCHES_PER_SECOND));
    }

    void onReceived(long bytes, long nowMs) {
        periodBytes += bytes;
        if (linkBytesPerSecond > 0) limiter.take(bytes, nowMs);
    }

    /// This node's demand since the previous call, in bytes per second.
    long endPeriod(long nowMs) {
        long demand = limited ? UNBOUNDED : periodBytes * 1_000 / Math.max(1, nowMs - periodStartMs);
        periodStartMs = nowMs;
        periodBytes = 0;
        limited = false;
        return demand;
    }
}
