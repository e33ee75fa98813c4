package io.chronik.queues.status;

import io.chronik.admin.share.QueuePartition;
import io.chronik.api.metrics.SeriesLimit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Reads the state of this node's share groups for a scrape. Each group is reported by its coordinator, so it has
/// figures also while no consumer runs. Thread-safe.
final class QueueMonitor {
    /// These limits bound the series of a scrape, and the work for it.
    static final int MAX_GROUPS = SeriesLimit.SHARE_GROUPS.count();

    static final int MAX_QUEUES = MAX_GROUPS;
    static final int MAX_PARTITIONS = SeriesLimit.PARTITIONS.count();

    private final UnaryOperator<CoordinatedGroups> groups;
    private final QueueStatusReader reader;
    private volatile CoordinatedGroups last = CoordinatedGroups.NONE;

    /// @param omitted the pairs of group and topic that are beyond the bounds
    record Report(Map<String, Integer> members, List<QueueSummary> queues, int omitted, boolean isComplete) {
        static final Report NONE = new Report(Map.of(), List.of(), 0, true);
    }

    /// `groups` is given its previous result.
    QueueMonitor(UnaryOperator<CoordinatedGroups> groups, QueueStatusReader reader) {
        this.groups = groups;
        this.reader = reader;
    }

    /// Blocks.
    Report report() {
        CoordinatedGroups current = groups.apply(last);
        last = current;
        Map<List<String>, List<QueuePartition>> queues = current.partitions().stream()
                .collect(Collectors.groupingBy(
                        id -> List.of(id.group(), id.topic()), LinkedHashMap::new, Collectors.toList()));
        List<QueuePartition> partitions = new ArrayList<>();
        List<List<QueuePartition>> reported = new ArrayList<>();
        for (List<QueuePartition> queue : queues.values()) {
            if (reported.size() == MAX_QUEUES || partitions.size() + queue.size() > MAX_PARTITIONS) continue;
            partitions.addAll(queue);
            reported.add(queue);
        }
        var results = reader.read(partitions, 0).iterator();
        List<QueueSummary> summaries = new ArrayList<>();
        for (List<QueuePartition> queue : reported) {
            var own = queue.stream().map(_ -> results.next()).toList();
            summaries.add(
                    QueueSummary.of(queue.getFirst().group(), queue.getFirst().topic(), own));
        }
        return new Report(current.members(), summaries, queues.size() - reported.size(), current.isComplete());
    }
}
