package io.chronik.server.metrics;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import java.util.Map;
import java.util.TreeMap;

/// How long `read_committed` consumers of the partitions that this node leads have been blocked by open
/// transactions.
final class BlockedReadMetrics {
    private BlockedReadMetrics() {}

    static void collect(MetricFamilies families, MetricsSource.State state) {
        Map<String, Long> ages = new TreeMap<>();
        int late = 0;
        for (MetricsSource.Partition partition : state.partitions()) {
            if (!partition.leaderHere()) continue;
            ages.merge(partition.topic(), partition.unstable().ageMs(), Math::max);
            if (partition.unstable().late()) late++;
        }
        Family age = families.gauge(
                "chronik_last_stable_offset_age_seconds",
                "Longest time that one open transaction has held back the last stable offset of a partition.",
                "topic");
        ages.forEach((topic, ageMs) -> age.add(ageMs / 1e3, topic));
        families.gauge(
                        "kafka_server_replicamanager_partitionswithlatetransactionscount",
                        "Partitions led by this node with a transaction that has been open for longer than"
                                + " transaction.max.timeout.ms plus a minute.")
                .add(late);
    }
}
