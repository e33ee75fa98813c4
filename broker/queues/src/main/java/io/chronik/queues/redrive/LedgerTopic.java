package io.chronik.queues.redrive;

import io.chronik.api.extension.PeerCall;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.PartitionImage;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.replication.ReplicaWriter;
import io.chronik.server.feature.ClusterContext;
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
    static final PeerCall<LedgerRequest, LedgerResponse> CALL =
            new PeerCall<>(LedgerRequest.extension(), Purpose.REDRIVE, 12_000);

    CompletableFuture<Void> create() {
        return cluster.ensureExists(InternalTopics.REDRIVE);
    }

    Optional<ReplicaWriter> replica() {
        return cluster.metadata()
                .image()
                .topic(InternalTopics.REDRIVE)
                .flatMap(topic -> cluster.replicas().writer(new TopicIdPartition(topic.id(), 0, topic.name())));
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
