package io.chronik.links.progress;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import java.util.List;
import java.util.Locale;

/// The Prometheus metrics of the mirror partitions that this node leads.
public final class LinkMetrics {
    private static final double MS_PER_SECOND = 1_000;
    private static final List<String> STATES = List.of("starting", "mirroring", "retrying", "stopped", "failed");

    private LinkMetrics() {}

    public static void collect(MetricFamilies families, List<LinkReport> reports) {
        Family bytes = families.counter(
                "chronik_link_copied_bytes", "Bytes that this node has copied from the link's source.", "link");
        Family records = families.counter(
                "chronik_link_copied_records",
                "Offsets that this node has copied from the link's source, including transaction markers and gaps.",
                "link");
        Family partitions = families.gauge(
                "chronik_link_partitions",
                "Mirror partitions that this node leads, by state: starting, mirroring, retrying, stopped (paused, or"
                        + " being promoted) or failed.",
                "link",
                "state");
        Family atRisk = families.gauge(
                "chronik_link_tombstone_risk_partitions",
                "Compacted mirror partitions that this node leads and whose lag is over half of delete.retention.ms.",
                "link");
        for (LinkReport report : reports) {
            List<PartitionProgress> all =
                    report.topics().values().stream().flatMap(List::stream).toList();
            bytes.add(report.copiedBytes(), report.link());
            records.add(report.copiedRecords(), report.link());
            atRisk.add(all.stream().filter(PartitionProgress::tombstoneRisk).count(), report.link());
            for (String state : STATES) {
                long count = all.stream()
                        .filter(each -> stateOf(each, report).equals(state))
                        .count();
                partitions.add(count, report.link(), state);
            }
        }
        collectLag(families, reports);
    }

    private static String stateOf(PartitionProgress partition, LinkReport report) {
        return report.failedTopicIds().contains(partition.topicId())
                ? "failed"
                : partition.state().name().toLowerCase(Locale.ROOT);
    }

    private static void collectLag(MetricFamilies families, List<LinkReport> reports) {
        Family records = families.gauge(
                "chronik_link_lag_records",
                "Offsets that the source has and the mirror has not, summed over the partitions that this node leads.",
                "link",
                "topic");
        Family seconds = families.gauge(
                "chronik_link_lag_seconds",
                "The time since the mirror last had all of the source's records, for the worst partition that this"
                        + " node leads. It grows while the source is unreachable.",
                "link",
                "topic");
        for (LinkReport report : reports) {
            report.topics().forEach((topic, partitions) -> {
                long lagRecords = 0;
                long lagMs = 0;
                for (PartitionProgress partition : partitions) {
                    lagRecords += Math.max(0, partition.lagRecords());
                    lagMs = Math.max(lagMs, partition.lagMs());
                }
                records.add(lagRecords, report.link(), topic);
                seconds.add(lagMs / MS_PER_SECOND, report.link(), topic);
            });
        }
    }
}
