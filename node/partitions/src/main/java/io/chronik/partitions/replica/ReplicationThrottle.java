package io.chronik.partitions.replica;

import io.chronik.base.ByteRateLimiter;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// Kafka's replication throttle for one direction: it limits what this node sends to, or fetches for, the listed
/// replicas while they catch up. Replicas in the ISR are never throttled, and their traffic does not count.
/// Thread-safe; all callers must use the same clock.
public final class ReplicationThrottle {
    static final long UNLIMITED = Long.MAX_VALUE;

    /// A throttled fetch is checked again after at most this time, because the limit may have changed.
    private static final long RECHECK_MS = 200;

    /// A fetch is charged after it was sent, so a large one would be a burst far above a low rate.
    private static final int FETCHES_PER_SECOND = 10;

    private static final int MIN_FETCH_BYTES = 1 << 20;

    /// The throttled partitions, by topic id.
    private volatile Map<Uuid, Partitions> listed = Map.of();

    private volatile long bytesPerSecond = UNLIMITED;
    private final LongConsumer meter;
    private final MoveThrottle moves;
    private @Nullable ByteRateLimiter allowance;

    /// The throttled partitions of one topic.
    record Partitions(boolean all, Set<Integer> some) {
        boolean contains(int partition) {
            return all || some.contains(partition);
        }
    }

    /// `meter` counts the bytes to which the limit was applied.
    public ReplicationThrottle(LongConsumer meter) {
        this.meter = meter;
        this.moves = new MoveThrottle(meter);
    }

    /// The balancer's own limit, which a leader applies in addition.
    MoveThrottle moves() {
        return moves;
    }

    void list(Map<Uuid, Partitions> topics) {
        listed = Map.copyOf(topics);
    }

    void limit(long newBytesPerSecond) {
        bytesPerSecond = newBytesPerSecond;
    }

    /// Whether a rate is set and any replica is listed.
    boolean isActive() {
        return bytesPerSecond != UNLIMITED && !listed.isEmpty();
    }

    /// Whether the throttle applies to `replica`.
    private boolean limits(ReplicaKey replica) {
        if (!isActive()) return false;
        Partitions partitions = listed.get(replica.topicId());
        return partitions != null && partitions.contains(replica.partition());
    }

    /// Whether `replica`, which is not in the ISR, must wait now.
    boolean holds(ReplicaKey replica, long nowMs) {
        return limits(replica) && isUsedUp(nowMs);
    }

    /// The largest fetch for the replica on `node`, which is not in the ISR.
    int maxFetchBytes(ReplicaKey replica, int node) {
        long rate = Math.min(limits(replica) ? bytesPerSecond : UNLIMITED, moves.bytesPerSecond(replica, node));
        return Math.clamp(rate / FETCHES_PER_SECOND, MIN_FETCH_BYTES, Integer.MAX_VALUE);
    }

    /// `bytes` were copied for a replica that is not in the ISR.
    void onCopied(ReplicaKey replica, long bytes, long nowMs) {
        if (bytes == 0 || !limits(replica)) return;
        meter.accept(bytes);
        take(bytes, nowMs);
    }

    /// How long throttled fetches should wait before they check again.
    synchronized long pauseMs(long nowMs) {
        ByteRateLimiter own = allowance(nowMs);
        return Math.clamp(Math.max(own.usedUpForMs(nowMs), moves.pauseMs(nowMs)), 1, RECHECK_MS);
    }

    private synchronized boolean isUsedUp(long nowMs) {
        return allowance(nowMs).isUsedUp(nowMs);
    }

    private synchronized void take(long bytes, long nowMs) {
        allowance(nowMs).take(bytes, nowMs);
    }

    private ByteRateLimiter allowance(long nowMs) {
        ByteRateLimiter own = allowance;
        if (own == null) own = allowance = new ByteRateLimiter(bytesPerSecond, nowMs);
        own.setRate(bytesPerSecond, nowMs);
        return own;
    }
}
