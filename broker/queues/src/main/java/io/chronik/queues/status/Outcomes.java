package io.chronik.queues.status;

import io.chronik.queues.partition.Totals;
import io.chronik.queues.partition.Totals.Outcome;
import io.chronik.queues.runtime.PartitionStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;

/// Counts by group what became of the records in the share partitions that this node leads. A partition's own totals
/// end with its leadership, so their growth is added up here, and a group's count never falls. Thread-safe.
final class Outcomes {
    private record Key(String group, TopicIdPartition partition) {}

    private Map<Key, Totals> seen = Map.of();
    private Map<String, Totals> counts = Map.of();

    /// Returns the counts of each group that has a partition in `loaded`. Other groups are forgotten.
    synchronized Map<String, Totals> update(List<PartitionStatus> loaded) {
        Map<Key, Totals> now = new HashMap<>();
        Map<String, Totals> updated = new TreeMap<>();
        for (PartitionStatus status : loaded) {
            Key key = new Key(status.groupId(), status.partition());
            Totals totals = status.queue().totals();
            now.put(key, totals);
            Totals before = seen.getOrDefault(key, new Totals());
            boolean wasReloaded = Stream.of(Outcome.values()).anyMatch(kind -> totals.of(kind) < before.of(kind));
            Totals sums = updated.computeIfAbsent(
                    key.group, group -> counts.getOrDefault(group, new Totals()).copy());
            for (Outcome kind : Outcome.values()) sums.add(kind, totals.of(kind) - (wasReloaded ? 0 : before.of(kind)));
        }
        seen = now;
        counts = updated;
        return updated;
    }
}
