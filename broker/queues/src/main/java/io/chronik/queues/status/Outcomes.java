package io.chronik.queues.status;

import io.chronik.queues.partition.QueueStatus.Totals;
import io.chronik.queues.runtime.PartitionStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.TopicIdPartition;

/// Counts by group what became of the records in the share partitions that this node leads. A partition's own totals
/// end with its leadership, so their growth is added up here, and a group's count never falls. Thread-safe.
final class Outcomes {
    /// @param name the value of the metric's label
    record Kind(String name, ToLongFunction<Totals> count) {}

    static final List<Kind> KINDS = List.of(
            new Kind("delivered", Totals::delivered),
            new Kind("accepted", Totals::accepted),
            new Kind("released", Totals::released),
            new Kind("rejected", Totals::rejected),
            new Kind("lock_expired", Totals::expired),
            new Kind("dead_lettered", Totals::deadLettered),
            new Kind("discarded", Totals::discarded),
            new Kind("removed_by_retention", Totals::removedByRetention),
            new Kind("invalid_due_time", totals -> totals.malformedDueTimes() + totals.tooDistantDueTimes()));

    private record Key(String group, TopicIdPartition partition) {}

    private Map<Key, Totals> seen = Map.of();
    private Map<String, long[]> counts = Map.of();

    /// Returns the counts of each group that has a partition in `loaded`, in the order of [#KINDS]. Other groups are
    /// forgotten.
    synchronized Map<String, long[]> update(List<PartitionStatus> loaded) {
        Map<Key, Totals> now = new HashMap<>();
        Map<String, long[]> updated = new TreeMap<>();
        for (PartitionStatus status : loaded) {
            Key key = new Key(status.groupId(), status.partition());
            Totals totals = status.queue().totals();
            now.put(key, totals);
            Totals before = seen.get(key);
            if (before != null && wasReloaded(before, totals)) before = null;
            long[] sums = updated.computeIfAbsent(
                    key.group,
                    group -> counts.getOrDefault(group, new long[KINDS.size()]).clone());
            for (int i = 0; i < sums.length; i++) {
                ToLongFunction<Totals> count = KINDS.get(i).count;
                sums[i] += count.applyAsLong(totals) - (before == null ? 0 : count.applyAsLong(before));
            }
        }
        seen = now;
        counts = updated;
        return updated;
    }

    private static boolean wasReloaded(Totals before, Totals now) {
        return KINDS.stream().anyMatch(kind -> kind.count.applyAsLong(now) < kind.count.applyAsLong(before));
    }
}
