package io.chronik.partitions;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Decides which compacted replicas need a check: those that have changed, and those whose idle time has ended. It does
/// not visit the others. Thread-safe.
final class CompactionSchedule<R> {
    private static final long AT_ONCE = Long.MIN_VALUE;

    private final Supplier<List<R>> changed;
    private final Predicate<R> isCompacted;
    private final LongSupplier clockMs;
    private final Map<R, Check> checks = new ConcurrentHashMap<>();
    private final NavigableMap<Check, R> byTime =
            new TreeMap<>(Comparator.comparingLong(Check::atMs).thenComparingLong(Check::sequence));
    private long sequence;
    private long lastMs;

    private record Check(long atMs, long sequence) {}

    /// `changed` supplies the replicas that have changed since it was last asked.
    CompactionSchedule(Supplier<List<R>> changed, Predicate<R> isCompacted, LongSupplier clockMs) {
        this.changed = changed;
        this.isCompacted = isCompacted;
        this.clockMs = clockMs;
    }

    /// A replica stays due until [#onChecked]. One that is no longer compacted is due once more, to clear what its
    /// holds have reported.
    synchronized List<R> due() {
        long nowMs = clockMs.getAsLong();
        // A clock that was set back must not extend the idle times.
        if (nowMs < lastMs) List.copyOf(byTime.values()).forEach(replica -> schedule(replica, AT_ONCE));
        lastMs = nowMs;
        for (R replica : changed.get()) {
            if (isCompacted.test(replica) || checks.containsKey(replica)) schedule(replica, AT_ONCE);
        }
        return List.copyOf(byTime.headMap(new Check(nowMs, Long.MAX_VALUE)).values());
    }

    /// Call it on the replica's lane, in the event that has checked it, so that it cannot undo a later change.
    synchronized void onChecked(R replica, long idleUntilMs) {
        if (!isCompacted.test(replica)) remove(replica);
        else if (checks.containsKey(replica)) schedule(replica, idleUntilMs);
    }

    synchronized void remove(R replica) {
        Check check = checks.remove(replica);
        if (check != null) byTime.remove(check);
    }

    /// Whether they are due or not.
    Stream<R> replicas() {
        return checks.keySet().stream();
    }

    private void schedule(R replica, long atMs) {
        Check check = new Check(atMs, sequence++);
        Check before = checks.put(replica, check);
        if (before != null) byTime.remove(before);
        byTime.put(check, replica);
    }
}
