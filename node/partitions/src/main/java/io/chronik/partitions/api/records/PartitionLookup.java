package io.chronik.partitions.api.records;

import io.chronik.host.config.NodeConfig;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.replication.Partition;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.replication.ReplicaWriter;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.Errors;

/// Finds the local replica that a request refers to by topic name or topic id, or else the Kafka error code.
/// Thread-safe.
public final class PartitionLookup {
    private final Supplier<ClusterImage> image;
    private final Function<TopicIdPartition, Optional<Partition>> replicas;
    private final RemoteWaits remoteWaits;

    public PartitionLookup(MetadataService metadata, PartitionRegistry registry) {
        this(metadata::image, registry::find);
    }

    /// `replicas` looks up this node's replicas.
    public PartitionLookup(Supplier<ClusterImage> image, Function<TopicIdPartition, Optional<Partition>> replicas) {
        this(image, replicas, RemoteWaits.DEFAULTS);
    }

    private PartitionLookup(
            Supplier<ClusterImage> image,
            Function<TopicIdPartition, Optional<Partition>> replicas,
            RemoteWaits remoteWaits) {
        this.image = image;
        this.replicas = replicas;
        this.remoteWaits = remoteWaits;
    }

    /// A lookup for requests that follow the settings of `node`, and not the defaults.
    public PartitionLookup with(NodeConfig node) {
        return new PartitionLookup(image, replicas, RemoteWaits.of(image, node));
    }

    /// How long to wait for the remote part of a replica that was found here.
    public RemoteWaits remoteWaits() {
        return remoteWaits;
    }

    /// A local replica, or the error that explains why there is none.
    public sealed interface Found {
        record Local(Partition partition) implements Found {
            public ReadOnlyReplica readOnly() {
                return partition;
            }

            public ReplicaWriter writer() {
                return partition.writer();
            }
        }

        record Missing(Errors error) implements Found {}
    }

    /// Looks the topic up by `topicId`, or by name if that is ZERO_UUID.
    public Found find(String name, Uuid topicId, int partition) {
        if (!topicId.equals(Uuid.ZERO_UUID)) return find(topicId, partition);
        Optional<TopicImage> topic = image().topic(name);
        return topic.isEmpty() ? new Found.Missing(Errors.UNKNOWN_TOPIC_OR_PARTITION) : find(topic.get(), partition);
    }

    /// Use it for request versions that have only topic ids. ZERO_UUID matches no topic.
    public Found find(Uuid topicId, int partition) {
        Optional<TopicImage> topic = image().topic(topicId);
        return topic.isEmpty() ? new Found.Missing(Errors.UNKNOWN_TOPIC_ID) : find(topic.get(), partition);
    }

    public Found find(TopicImage topic, int partition) {
        if (partition < 0 || partition >= topic.partitions().size()) {
            return new Found.Missing(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        Optional<Partition> replica = replicas.apply(new TopicIdPartition(topic.id(), partition, topic.name()));
        if (replica.isEmpty()) return new Found.Missing(Errors.NOT_LEADER_OR_FOLLOWER);
        return new Found.Local(replica.get());
    }

    public ClusterImage image() {
        return image.get();
    }

    /// @throws InvalidRequestException if the isolation level is neither 0 nor 1
    public static void checkIsolation(byte level) {
        if (level < 0 || level > 1) throw new InvalidRequestException("Unknown isolation level " + level);
    }

    /// Checks that a client's leader epoch is current (KIP-320). A `clientEpoch` of -1 skips the check.
    public static Errors checkEpoch(int clientEpoch, int leaderEpoch) {
        if (clientEpoch == -1 || clientEpoch == leaderEpoch) return Errors.NONE;
        return clientEpoch < leaderEpoch ? Errors.FENCED_LEADER_EPOCH : Errors.UNKNOWN_LEADER_EPOCH;
    }
}
