package io.chronik.server.metrics;

import io.chronik.api.FindingKind;
import io.chronik.api.HealthChecks;
import io.chronik.api.metrics.MetricCollector;
import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.TopicSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.source.ClusterMetadata;
import io.chronik.protocol.health.ClusterFault;
import io.chronik.protocol.health.VoterProgress;
import io.chronik.quorum.MetadataLog;
import io.chronik.server.memory.NodeMemory;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.DescribeQuorumRequest;

/// Counts the problems and warnings of `chronik health`, for the alerts. It works only during a scrape.
public record HealthMetrics(
        NodeConfig config, ClusterMetadata metadata, MetadataLog log, HealthChecks checks, NodeMemory memory)
        implements MetricCollector {
    private static final long QUORUM_TIMEOUT_MS = 1_000;

    @Override
    public void collect(MetricFamilies families) {
        Family findings = families.gauge(
                "chronik_health_findings", "Warnings of this kind that this node reports to `chronik health`.", "kind");
        Family faults = families.gauge(
                "chronik_cluster_faults",
                "Partitions that are `offline`, `under_min_isr` or `under_replicated`, nodes that are `fenced` or"
                        + " `cannot_vote`, and 1 for `no_controller` or `no_active_node`. Take the maximum over the nodes.",
                "kind");
        Family byNode = families.gauge(
                "chronik_cluster_node_faults",
                "The `fenced`, `cannot_vote` and `under_replicated` faults, by the node that causes them. Never 0.",
                "kind",
                "node_id");
        if (families.isCutOff()) return;

        for (FindingKind kind : FindingKind.values()) findings.add(count(kind), kind.label());
        ClusterImage image = metadata.image();
        FaultCounts counts = new FaultCounts(
                image,
                topic -> TopicSettings.of(image, topic, config).minInSyncReplicas(),
                metadata.controllerId() >= 0,
                failingVoters());
        for (ClusterFault fault : ClusterFault.values()) {
            FaultCounts.Count count = counts.of(fault);
            faults.add(count.total(), fault.label());
            count.byNode().forEach((node, share) -> byNode.add(share, fault.label(), node.toString()));
        }
    }

    /// Memory warnings reach clients in a setting of their own, and so are not among the checks.
    private int count(FindingKind kind) {
        return checks.count(kind)
                + (kind == FindingKind.MEMORY ? memory.warnings().size() : 0);
    }

    /// The failing voters, which only the controller knows.
    private List<Integer> failingVoters() {
        if (metadata.controllerId() != config.nodeId()
                || log.position().voters().size() < 2) return List.of();
        return log.handle(
                        config.listeners().internal().name(),
                        ApiKeys.DESCRIBE_QUORUM.latestVersion(),
                        DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION))
                .thenApply(response -> failingVotersIn((DescribeQuorumResponseData) response))
                .toCompletableFuture()
                .orTimeout(QUORUM_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .exceptionally(_ -> List.of())
                .join();
    }

    static List<Integer> failingVotersIn(DescribeQuorumResponseData response) {
        var quorum = response.topics().getFirst().partitions().getFirst();
        VoterProgress progress = new VoterProgress(
                quorum.leaderId(),
                quorum.highWatermark(),
                replicas(quorum.currentVoters()),
                replicas(quorum.observers()));
        return progress.voters().stream()
                .filter(voter -> !progress.works(voter))
                .map(VoterProgress.Replica::id)
                .toList();
    }

    private static List<VoterProgress.Replica> replicas(List<DescribeQuorumResponseData.ReplicaState> states) {
        return states.stream()
                .map(state -> new VoterProgress.Replica(
                        state.replicaId(), state.logEndOffset(), state.lastCaughtUpTimestamp()))
                .toList();
    }
}
