package io.chronik.queues.status;

import io.chronik.admin.share.QueueCounts;
import io.chronik.admin.share.QueueStatus;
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

    static QueueSummary of(String group, String topic, List<QueueStatus.Result> results) {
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
