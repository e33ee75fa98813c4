package io.chronik.registry.cluster;

import io.chronik.api.ServiceCluster;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.controller.recovery.LostHistory;
import io.chronik.metadata.recovery.Losses;
import io.chronik.metadata.source.ClusterMetadata;
import io.chronik.registry.state.IdLosses;
import io.chronik.registry.store.RegistryUnavailableException;
import io.chronik.registry.store.WaitDeadline;
import io.chronik.replication.ReplicaWriter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/// The internal topic that holds the registry's state in its only partition. Thread-safe.
public final class RegistryTopic {
    private final ServiceCluster cluster;
    private final ClusterMetadata metadata;
    /// The current or latest creation, which concurrent first writes share. Guarded by this.
    private CompletableFuture<Void> creation = CompletableFuture.completedFuture(null);

    public RegistryTopic(ServiceCluster cluster) {
        this.cluster = cluster;
        this.metadata = cluster.metadata();
    }

    /// Empty while the topic does not exist in this node's metadata.
    public Optional<Uuid> id() {
        return image().map(TopicImage::id);
    }

    public IdLosses losses() {
        ClusterImage image = metadata.image();
        return new IdLosses(
                LostHistory.count(image),
                image.partition(new TopicPartition(InternalTopics.SCHEMAS, 0))
                        .map(PartitionImage::uncleanEpoch)
                        .orElse(PartitionImage.NEVER),
                LostHistory.branchedMs(image));
    }

    /// The loss count of the topic itself.
    public int lossCount() {
        return id().map(id -> Losses.count(metadata.image().recovery().losses().of(id, 0)))
                .orElse(0);
    }

    /// The leader in this node's metadata, or [PartitionImage#NO_LEADER].
    int leader() {
        return image().map(topic -> topic.partitions().getFirst().leader()).orElse(PartitionImage.NO_LEADER);
    }

    /// This node's replica, in any role.
    Optional<ReplicaWriter> replica() {
        return id().flatMap(id -> cluster.replicas().writer(new TopicIdPartition(id, 0, InternalTopics.SCHEMAS)));
    }

    List<Integer> unfencedNodes() {
        return metadata.image().nodes().values().stream()
                .filter(node -> !node.fenced())
                .map(NodeImage::id)
                .toList();
    }

    private Optional<TopicImage> image() {
        return metadata.image().topic(InternalTopics.SCHEMAS);
    }

    /// Whether the topic exists, and all nodes are known to support it.
    public boolean isReady() {
        return id().isPresent() && MetadataVersions.finalized(metadata.image()) >= MetadataVersions.SCHEMA_REGISTRY;
    }

    /// Blocks until the topic [is ready][#isReady()].
    ///
    /// @throws RegistryUnavailableException if it cannot be created, or an upgrade has not been finalized
    public void create(WaitDeadline deadline) {
        ClusterImage image = metadata.image();
        if (MetadataVersions.finalized(image) < MetadataVersions.SCHEMA_REGISTRY) {
            throw new RegistryUnavailableException(
                    RegistryUnavailableException.STORE_FAILED,
                    MetadataVersions.notFinalized(image, MetadataVersions.SCHEMA_REGISTRY, "The schema registry"));
        }
        try {
            deadline.await(sharedCreation(), "the creation of its topic");
        } catch (RegistryUnavailableException failure) {
            throw new RegistryUnavailableException(
                    RegistryUnavailableException.STORE_FAILED, String.valueOf(failure.getMessage()));
        }
    }

    private synchronized CompletableFuture<Void> sharedCreation() {
        if (creation.isDone()) {
            creation = cluster.ensureExists(InternalTopics.SCHEMAS);
        }
        return creation;
    }
}
