package io.chronik.groups.monitoring;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The metrics of one consumer group, under the names that kafka_exporter uses.
///
/// @param events the number of timeline events, by kind
record GroupMetrics(String name, int members, List<Offset> offsets, Map<String, Long> events) {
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

    /// The declared metrics of one scrape.
    private static final class Series {
        final Family members;
        final Family events;
        final Family offset;
        final Family lag;
        final Family lagSeconds;
        final Family offsetSum;
        final Family lagSum;

        Series(MetricFamilies families) {
            String[] partition = {"consumergroup", "topic", "partition"};
            String[] topic = {"consumergroup", "topic"};
            members = families.gauge("kafka_consumergroup_members", "Members of the group.", "consumergroup");
            events = families.counter(
                    "chronik_consumergroup_events",
                    "Events in the group's timeline, such as joins and expired members.",
                    "consumergroup",
                    "event");
            offset = families.gauge("kafka_consumergroup_current_offset", "Committed offset.", partition);
            lag = families.gauge(
                    "kafka_consumergroup_lag",
                    "Records between the committed offset and the high watermark.",
                    partition);
            lagSeconds = families.gauge(
                    "chronik_consumergroup_lag_seconds", "Age of the next record that the group will read.", partition);
            offsetSum = families.gauge(
                    "kafka_consumergroup_current_offset_sum",
                    "Committed offsets, summed over the topic's partitions.",
                    topic);
            lagSum = families.gauge("kafka_consumergroup_lag_sum", "Lag, summed over the topic's partitions.", topic);
        }

        void addOffset(String group, Offset at) {
            String[] labels = {group, at.topic, Integer.toString(at.partition)};
            offset.add(at.committedOffset, labels);
            if (at.endOffset >= 0) lag.add(at.lag(), labels);
            if (at.lagSeconds >= 0) lagSeconds.add(at.lagSeconds, labels);
        }

        void addSums(String group, String topic, Sums sums) {
            offsetSum.add(sums.offsets, group, topic);
            if (sums.lagKnown) lagSum.add(sums.lag, group, topic);
        }
    }

    /// Offsets beyond `maxOffsets`, over all groups, are only in the sums.
    static void collect(List<GroupMetrics> groups, MetricFamilies families, int maxOffsets) {
        Series series = new Series(families);
        long offsetCount = 0;
        for (GroupMetrics group : groups) {
            series.members.add(group.members, group.name);
            group.events.forEach((event, count) -> series.events.add(count, group.name, event));
            Map<String, Sums> sums = new TreeMap<>();
            for (Offset offset : group.offsets) {
                Sums sum = sums.computeIfAbsent(offset.topic, _ -> new Sums());
                sum.offsets += offset.committedOffset;
                sum.lag += offset.lag();
                sum.lagKnown &= offset.endOffset >= 0;
                if (offsetCount++ < maxOffsets) series.addOffset(group.name, offset);
            }
            sums.forEach((topic, sum) -> series.addSums(group.name, topic, sum));
        }
        families.omit("offsets", offsetCount - maxOffsets);
        families.omit(
                "lag_seconds",
                groups.stream()
                        .flatMap(group -> group.offsets.stream())
                        .filter(offset -> offset.lagSeconds < 0)
                        .count());
    }
}
