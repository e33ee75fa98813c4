package io.chronik.queues.status;

import io.chronik.admin.share.QueueCounts;
import io.chronik.admin.share.QueuePartition;
import io.chronik.admin.share.QueueStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// One group's partitions of one topic, added up. A total that lacked a partition would look like a queue that
/// drains, so it is empty instead.
///
/// @param stalled the number of stalled partitions, by reason
/// @param unavailable the number of partitions without a status
record QueueSummary(
        String group,
        String topic,
        Optional<QueueCounts> records,
        Optional<Long> oldestAgeMs,
        Map<String, Integer> stalled,
        int unavailable) {

    /// `results` belong to `partitions`, in the same order.
    static List<QueueSummary> of(List<QueuePartition> partitions, List<QueueStatus.Result> results) {
        Map<List<String>, List<QueueStatus.Result>> byQueue = new LinkedHashMap<>();
        for (int i = 0; i < partitions.size(); i++) {
            QueuePartition id = partitions.get(i);
            byQueue.computeIfAbsent(List.of(id.group(), id.topic()), _ -> new ArrayList<>())
                    .add(results.get(i));
        }
        List<QueueSummary> summaries = new ArrayList<>();
        byQueue.forEach((names, ofQueue) -> summaries.add(of(names.getFirst(), names.getLast(), ofQueue)));
        return summaries;
    }

    private static QueueSummary of(String group, String topic, List<QueueStatus.Result> results) {
        List<QueueStatus> known =
                results.stream().flatMap(result -> result.status().stream()).toList();
        List<Long> ages =
                known.stream().flatMap(status -> status.oldestAgeMs().stream()).toList();
        Map<String, Integer> stalled = new TreeMap<>();
        known.forEach(status -> status.stall().ifPresent(stall -> stalled.merge(stall.reason(), 1, Integer::sum)));
        return new QueueSummary(
                group,
                topic,
                known.size() < results.size()
                        ? Optional.empty()
                        : known.stream().map(QueueStatus::records).reduce(QueueCounts::plus),
                ages.size() < results.size() ? Optional.empty() : ages.stream().reduce(Math::max),
                stalled,
                results.size() - known.size());
    }
}
