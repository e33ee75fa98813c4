package io.chronik.server.recovery;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.controller.recovery.LostHistory;
import io.chronik.metadata.controller.recovery.Regrowth;
import io.chronik.metadata.recovery.Loss;
import io.chronik.metadata.recovery.RecoveryImage;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// The metrics and the health finding of a cluster that has been recovered, or has lost records.
public final class RecoveryStatus {
    private RecoveryStatus() {}

    /// `image` is empty while the node has no cluster.
    public static void collect(MetricFamilies families, Optional<ClusterImage> image) {
        var count = families.gauge(
                "chronik_cluster_recoveries", "How often the cluster has been recovered from a lost majority.");
        var time = families.gauge(
                "chronik_cluster_recovery_timestamp_seconds",
                "When the cluster was last recovered from a lost majority, or 0.");
        var remaining = families.gauge(
                "chronik_cluster_recovery_degraded_partitions",
                "Partitions that have fewer replicas than before the last recovery.");
        var lossTime = families.gauge(
                "chronik_cluster_loss_timestamp_seconds",
                "The time of the last event that may have lost acknowledged records, or 0.");
        image.ifPresent(now -> {
            lossTime.add(LostHistory.all(now).stream().mapToLong(Loss::timeMs).reduce(0, Math::max) / 1_000);
            count.add(now.recovery().generation());
            time.add(now.recovery().timeMs() / 1_000);
            remaining.add(now.recovery().generation() == 0 ? 0 : Regrowth.remaining(now));
        });
    }

    public static List<String> findings(ClusterImage image) {
        RecoveryImage recovery = image.recovery();
        int remaining = Regrowth.remaining(image);
        if (remaining == 0) return List.of();
        int wanted = Collections.max(recovery.replicationFactors().values());
        long present =
                image.nodes().values().stream().filter(NodeImage::takesReplicas).count();
        return List.of("the cluster was recovered at " + RecoveryReport.time(recovery.timeMs()) + " without nodes "
                + recovery.lostNodes() + ", and " + remaining + " partitions have fewer replicas than before; "
                + (present < wanted ? "start empty nodes until there are " + wanted : "they are being copied"));
    }
}
