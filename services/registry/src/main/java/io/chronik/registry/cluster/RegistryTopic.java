package io.chronik.registry.cluster;

import io.chronik.api.ServiceCluster;
import io.chronik.api.records.LocalReplicas;
import io.chronik.coordinators.InternalTopic;
import io.chronik.host.config.NodeSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.source.ClusterMetadata;
import io.chronik.registry.store.Deadline;
import io.chronik.registry.store.RegistryUnavailableException;
import io.chronik.replication.Partition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.TopicConfig;

/// The internal topic that holds the registry's state in its only partition. Thread-safe.
public final class RegistryTopic {
    private static final String REPLICATION_FACTOR = "offsets.topic.replication.factor";
    /// A smaller cluster gets fewer replicas, and the controller adds more as nodes join.
    private static final short DEFAULT_REPLICATION_FACTOR = 3;

    private static final int MIB = 1 << 20;
    /// The topic's own configs, so that no default of the cluster can delete, delay or reject a schema.
    private static final Map<String, String> CONFIGS = Map.of(
            TopicConfig.CLEANUP_POLICY_CONFIG,
            TopicConfig.CLEANUP_POLICY_COMPACT,
            "chronik.durability",
            "fsync",
            TopicConfig.COMPRESSION_TYPE_CONFIG,
            "uncompressed",
            TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG,
            "false",
            TopicConfig.DELETE_RETENTION_MS_CONFIG,
            Long.toString(TimeUnit.DAYS.toMillis(1)),
            TopicConfig.MAX_MESSAGE_BYTES_CONFIG,
            Integer.toString(InternalTopics.SCHEMAS_BATCH_BYTES),
            TopicConfig.SEGMENT_BYTES_CONFIG,
            Integer.toString(32 * MIB));

    private final ClusterMetadata metadata;
    private final LocalReplicas replicas;
    private final Supplier<CompletableFuture<Void>> creator;
    /// The current or latest creation, which concurrent first writes share. Guarded by this.
    private CompletableFuture<Void> creation = CompletableFuture.completedFuture(null);

    public RegistryTopic(ServiceCluster cluster) {
        NodeSettings settings = cluster.node().config().settings();
        short replicationFactor = settings.isSet(REPLICATION_FACTOR)
                ? (short) settings.number(REPLICATION_FACTOR)
                : DEFAULT_REPLICATION_FACTOR;
        this.metadata = cluster.metadata();
        this.replicas = cluster.replicas();
        this.creator = () -> cluster.ensureExists(new InternalTopic(
                InternalTopics.SCHEMAS, 1, replicationFactor, CONFIGS, MetadataVersions.SCHEMA_REGISTRY));
    }

    /// Empty while the topic does not exist in this node's metadata.
    public Optional<Uuid> id() {
        return image().map(TopicImage::id);
    }

    /// The leader in this node's metadata, or [PartitionImage#NO_LEADER].
    int leader() {
        return image().map(topic -> topic.partitions().getFirst().leader()).orElse(PartitionImage.NO_LEADER);
    }

    /// This node's replica, in any role.
    Optional<Partition> replica() {
        return id().flatMap(id -> replicas.find(new TopicIdPartition(id, 0, InternalTopics.SCHEMAS)));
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
    public void create(Deadline deadline) {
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
            creation = creator.get();
        }
        return creation;
    }
}
