package io.chronik.queues.status;

import io.chronik.api.FindingKind;
import io.chronik.api.extension.Extensions;
import io.chronik.base.Lazy;
import io.chronik.base.Tags;
import io.chronik.queues.runtime.SharePartitions;
import io.chronik.server.feature.ClusterContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.internals.Topic;

/// Adds the status of queues, their metrics and their health findings to a node. Nothing else of this package is built
/// until a client asks for a status, or the cluster has a share group.
public final class QueueStatusWiring {
    private QueueStatusWiring() {}

    /// `runtime` builds the runtime if need be, and `runtimeIfUsed` does not.
    public static void install(
            ClusterContext cluster,
            Supplier<SharePartitions> runtime,
            Supplier<Optional<SharePartitions>> runtimeIfUsed) {
        Lazy<NodeQueueStatus> status = new Lazy<>(() -> new NodeQueueStatus(cluster, runtime, runtimeIfUsed));
        Extensions.serve(cluster, Tags.QUEUE_STATUS, () -> status.get().service());
        Extensions.servePeers(
                cluster.apis(), Tags.QUEUE_STATUS, request -> status.get().respondToPeer(request));
        cluster.node().metrics().register(families -> {
            if (hasShareGroups(cluster)) status.get().collect(families);
            else QueueMetrics.collect(families, QueueMonitor.Report.NONE, Map.of());
        });
        cluster.node()
                .health()
                .add(
                        FindingKind.QUEUE,
                        () -> hasShareGroups(cluster) ? status.get().findings() : List.of());
    }

    private static boolean hasShareGroups(ClusterContext cluster) {
        return cluster.metadata()
                .image()
                .topic(Topic.SHARE_GROUP_STATE_TOPIC_NAME)
                .isPresent();
    }
}
