package io.chronik.base;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.apache.kafka.common.errors.PolicyViolationException;

/// The estimated heap that one kind of state takes on this node, and its limit. The owners of the state report
/// every change, whatever the limit: replicated and recovered state is counted too. They ask before they let a
/// client add to it. Any thread; owners that ask at the same moment may exceed the limit by one request each.
public final class MemoryPool {
    private final BiConsumer<MemoryKind, String> onRejected;
    private final AtomicLong usedBytes = new AtomicLong();
    /// What was there without having been admitted under the present limit, and is not freed yet.
    private final AtomicLong inheritedBytes = new AtomicLong();
    private volatile MemoryLimit limit;

    /// `onRejected` receives the message of each rejection.
    public MemoryPool(MemoryLimit limit, BiConsumer<MemoryKind, String> onRejected) {
        this.limit = limit;
        this.onRejected = onRejected;
    }

    public static MemoryPool unlimited(MemoryKind kind) {
        return new MemoryPool(new MemoryLimit(kind, 100, Long.MAX_VALUE / 4, -1, 1), (_, _) -> {});
    }

    public MemoryLimit limit() {
        return limit;
    }

    public long usedBytes() {
        return usedBytes.get();
    }

    /// The heap or the setting may have changed. The share stays.
    public synchronized void setLimit(MemoryLimit changed) {
        replace(changed.withShare(limit.share()));
    }

    /// See [MemoryLimit#share].
    public synchronized void setShare(double share) {
        replace(limit.withShare(share));
    }

    private void replace(MemoryLimit changed) {
        if (changed.equals(limit)) return;
        limit = changed;
        inheritedBytes.set(usedBytes.get());
    }

    /// Negative `bytes` are freed.
    public void add(long bytes) {
        if (bytes == 0) return;
        long used = usedBytes.addAndGet(bytes);
        if (used < inheritedBytes.get()) inheritedBytes.accumulateAndGet(used, Math::min);
    }

    /// Adds state that was loaded from disk. Where that exceeds the limit, the reserve lies above it.
    public void addLoaded(long bytes) {
        inheritedBytes.set(usedBytes.addAndGet(bytes));
    }

    /// Whether there is room for a new object.
    public boolean fits(long bytes) {
        return bytes <= 0 || usedBytes.get() + bytes <= limit.bytes();
    }

    /// Whether there is room for an existing object to grow, using at most `fraction` of the
    /// [reserve][MemoryLimit#RESERVE].
    public boolean fitsInReserve(long bytes, double fraction) {
        long limitBytes = limit.bytes();
        long reserveBytes = (long) (limitBytes * MemoryLimit.RESERVE * fraction);
        return bytes <= 0 || usedBytes.get() + bytes <= Math.max(limitBytes, inheritedBytes.get()) + reserveBytes;
    }

    /// Reports that `what` is rejected, and returns the error for the client. Clients do not retry it.
    public PolicyViolationException reject(String what, long neededBytes) {
        MemoryLimit now = limit;
        String message = now.rejection(what, neededBytes, usedBytes.get());
        onRejected.accept(now.kind(), message);
        return new PolicyViolationException(message);
    }
}
