package io.chronik.queues.redrive;

import io.chronik.api.extension.PeerCall;
import io.chronik.coordinators.InternalTopic;
import io.chronik.host.config.NodeSettings;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.controller.configs.TrashSettings;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.replication.Partition;
import io.chronik.server.coordinator.InternalTopicCreator;
import io.chronik.server.feature.ClusterContext;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.LeaderNotAvailableException;

/// The ledger's internal topic, and the way to its leader. Thread-safe.
///
/// @param local handles a request on this node, and may block
record LedgerTopic(ClusterContext cluster, Function<LedgerRequest, LedgerResponse> local) implements LedgerClient {
    private static final String REPLICATION_FACTOR = "offsets.topic.replication.factor";

    static final PeerCall<LedgerRequest, LedgerResponse> CALL =
            new PeerCall<>(LedgerRequest.extension(), Purpose.REDRIVE, 12_000);

    /// The topic's own configs, so that no default of the cluster can delete or reject a page. Without the topic,
    /// waiting records would be forgotten and finished ones redriven again, so it is protected.
    private static final Map<String, String> CONFIGS = Map.of(
            "cleanup.policy",
            "compact",
            TrashSettings.PROTECTION,
            "true",
            "compression.type",
            "uncompressed",
            "unclean.leader.election.enable",
            "false",
            "max.message.bytes",
            Integer.toString(8 << 20),
            "segment.bytes",
            Integer.toString(16 << 20));

    /// A smaller cluster gets fewer replicas, and the controller adds more as nodes join.
    CompletableFuture<Void> create() {
        NodeSettings settings = cluster.node().config().settings();
        short replicas = settings.isSet(REPLICATION_FACTOR) ? (short) settings.number(REPLICATION_FACTOR) : 3;
        InternalTopic topic = new InternalTopic(InternalTopics.REDRIVE, 1, replicas, CONFIGS, MetadataVersions.QUEUES);
        return new InternalTopicCreator(cluster.metadata(), topic).ensureExists();
    }

    Optional<Partition> replica() {
        return cluster.metadata()
                .image()
                .topic(InternalTopics.REDRIVE)
                .flatMap(topic -> cluster.replicas().find(new TopicIdPartition(topic.id(), 0, topic.name())));
    }

    @Override
    public boolean exists() {
        return cluster.metadata().image().topic(InternalTopics.REDRIVE).isPresent();
    }

    @Override
    public CompletionStage<LedgerResponse> send(LedgerRequest request) {
        return cluster.metadata()
                .image()
                .partition(new TopicPartition(InternalTopics.REDRIVE, 0))
                .filter(PartitionImage::hasLeader)
                .map(partition -> sendTo(partition.leader(), request))
                .orElseGet(() -> CompletableFuture.failedFuture(new LeaderNotAvailableException(
                        "The topic " + InternalTopics.REDRIVE + " has no leader; see chronik health.")));
    }

    CompletionStage<LedgerResponse> sendTo(int nodeId, LedgerRequest request) {
        return CALL.send(cluster, nodeId, request, local);
    }
}
