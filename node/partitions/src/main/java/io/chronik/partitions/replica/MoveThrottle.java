package io.chronik.partitions.replica;

import io.chronik.base.ByteRateLimiter;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Limits what this node sends to the replicas that the balancer is adding. The rate applies to the backlog only: a
/// copy may also take as many bytes as producers append to its partition. So it gains on the leader at the full rate,
/// however busy the partition is. Thread-safe; all callers must use the same clock.
final class MoveThrottle {
    /// A held fetch is checked again after at most this time, because producers may have appended.
    private static final long RECHECK_MS = 50;

    record Copy(ReplicaKey partition, int replica) {}

    private static final class Credit {
        /// The log's size when it was last seen, or -1.
        long logBytes = -1;

        /// Appended since the copy began, and not yet sent.
        long freeBytes;
    }

    private final LongConsumer meter;
    private volatile Map<Copy, Credit> copies = Map.of();
    private long bytesPerSecond;
    private @Nullable ByteRateLimiter allowance;

    MoveThrottle(LongConsumer meter) {
        this.meter = meter;
    }

    /// `served` share `newBytesPerSecond`.
    synchronized void limit(Set<Copy> served, long newBytesPerSecond) {
        Map<Copy, Credit> next = new HashMap<>();
        for (Copy copy : served) next.put(copy, copies.getOrDefault(copy, new Credit()));
        copies = next;
        bytesPerSecond = newBytesPerSecond;
    }

    /// Whether `replica`, which is not in the ISR, must wait now. `logBytes` is the size of the leader's log.
    boolean holds(ReplicaKey partition, int replica, long logBytes, long nowMs) {
        Credit credit = creditOf(partition, replica);
        if (credit == null) return false;
        synchronized (this) {
            if (credit.logBytes >= 0) credit.freeBytes += Math.max(0, logBytes - credit.logBytes);
            credit.logBytes = logBytes;
            return credit.freeBytes <= 0 && allowance(nowMs).isUsedUp(nowMs);
        }
    }

    /// While the allowance is used up, what exceeds the credit is the copy's own debt. Otherwise each small append
    /// would let a whole fetch through.
    void onCopied(ReplicaKey partition, int replica, long bytes, long nowMs) {
        Credit credit = creditOf(partition, replica);
        if (credit == null || bytes == 0) return;
        meter.accept(bytes);
        synchronized (this) {
            ByteRateLimiter shared = allowance(nowMs);
            long fromCredit = shared.isUsedUp(nowMs) ? bytes : Math.clamp(credit.freeBytes, 0, bytes);
            credit.freeBytes -= fromCredit;
            shared.take(bytes - fromCredit, nowMs);
        }
    }

    long bytesPerSecond(ReplicaKey partition, int replica) {
        if (creditOf(partition, replica) == null) return ReplicationThrottle.UNLIMITED;
        synchronized (this) {
            return bytesPerSecond;
        }
    }

    /// How long held fetches should wait before they check again.
    synchronized long pauseMs(long nowMs) {
        return copies.isEmpty() ? 0 : Math.min(allowance(nowMs).usedUpForMs(nowMs), RECHECK_MS);
    }

    private @Nullable Credit creditOf(ReplicaKey partition, int replica) {
        Map<Copy, Credit> now = copies;
        return now.isEmpty() ? null : now.get(new Copy(partition, replica));
    }

    private ByteRateLimiter allowance(long nowMs) {
        ByteRateLimiter own = allowance;
        if (own == null) own = allowance = new ByteRateLimiter(bytesPerSecond, nowMs);
        own.setRate(bytesPerSecond, nowMs);
        return own;
    }
}
