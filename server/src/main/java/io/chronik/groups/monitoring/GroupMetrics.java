package io.chronik.groups.monitoring;

import io.chronik.server.metrics.MetricFamilies;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The metrics of one consumer group, under the names that kafka_exporter uses.
///
/// @param events the number of timeline events, by kind
record GroupMetrics(String name, int members, List<Offset> offsets, Map<String, Long> events) {
    /// Bounds the series of a scrape, over all groups.
    private static final int MAX_OFFSETS = 20_000;

    /// `endOffset` is the partition's high watermark. It and `lagSeconds` are -1 when unknown.
    record Offset(String topic, int partition, long committedOffset, long endOffset, long lagSeconds) {
        long lag() {
            return endOffset < 0 ? 0 : Math.max(0, endOffset - committedOffset);
        }
    }

    /// The totals of one topic. A lag total that lacks some partitions would look like a group that keeps up.
    private static final class Sums {
        long offsets;
        long lag;
        boolean lagKnown = true;
    }

    static void collect(List<GroupMetrics> groups, MetricFamilies families) {
        int reported = 0;
        for (GroupMetrics group : groups) {
            group.collectMembers(families);
            Map<String, Sums> sums = new TreeMap<>();
            for (Offset offset : group.offsets) {
                if (reported++ >= MAX_OFFSETS) return;
                Sums sum = sums.computeIfAbsent(offset.topic, _ -> new Sums());
                sum.offsets += offset.committedOffset;
                sum.lag += offset.lag();
                sum.lagKnown &= offset.endOffset >= 0;
                group.collectOffset(offset, families);
            }
            sums.forEach((topic, sum) -> group.collectSums(topic, sum, families));
        }
    }

    private void collectMembers(MetricFamilies families) {
        families.gauge("kafka_consumergroup_members", "Members of the group.", members, "consumergroup", name);
        events.forEach((event, count) -> families.counter(
                "chronik_consumergroup_events",
                "Events in the group's timeline, such as joins and expired members.",
                count,
                "consumergroup",
                name,
                "event",
                event));
    }

    private void collectOffset(Offset offset, MetricFamilies families) {
        String[] labels = {"consumergroup", name, "topic", offset.topic, "partition", Integer.toString(offset.partition)
        };
        families.gauge("kafka_consumergroup_current_offset", "Committed offset.", offset.committedOffset, labels);
        if (offset.endOffset >= 0)
            families.gauge(
                    "kafka_consumergroup_lag",
                    "Records between the committed offset and the high watermark.",
                    offset.lag(),
                    labels);
        if (offset.lagSeconds >= 0)
            families.gauge(
                    "chronik_consumergroup_lag_seconds",
                    "Age of the next record that the group will read.",
                    offset.lagSeconds,
                    labels);
    }

    private void collectSums(String topic, Sums sum, MetricFamilies families) {
        String[] labels = {"consumergroup", name, "topic", topic};
        families.gauge(
                "kafka_consumergroup_current_offset_sum",
                "Committed offsets, summed over the topic's partitions.",
                sum.offsets,
                labels);
        if (sum.lagKnown)
            families.gauge("kafka_consumergroup_lag_sum", "Lag, summed over the topic's partitions.", sum.lag, labels);
    }
}
