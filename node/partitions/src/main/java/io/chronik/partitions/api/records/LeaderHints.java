package io.chronik.partitions.api.records;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.net.ClientConnection;
import io.chronik.partitions.api.AdvertisedAddress;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// Finds the current leader for a client that has sent a request to the wrong node, which saves the client a
/// Metadata request (KIP-951). Thread-safe.
public record LeaderHints(Supplier<ClusterImage> image, AdvertisedAddress addresses) {
    public record Leader(int nodeId, int epoch) {}

    public record Node(
            int id, String host, int port, @Nullable String rack) {}

    /// Whether a response with this error gets a leader hint.
    public static boolean fit(Errors error) {
        return error == Errors.NOT_LEADER_OR_FOLLOWER || error == Errors.FENCED_LEADER_EPOCH;
    }

    /// Looks the topic up by `topicId`, or by name if that is ZERO_UUID. Empty if the partition has no leader.
    public Optional<Leader> leader(String name, Uuid topicId, int partition) {
        ClusterImage now = image.get();
        Optional<TopicImage> topic = topicId.equals(Uuid.ZERO_UUID) ? now.topic(name) : now.topic(topicId);
        return topic.filter(known ->
                        partition >= 0 && partition < known.partitions().size())
                .map(known -> known.partitions().get(partition))
                .filter(PartitionImage::hasLeader)
                .map(state -> new Leader(state.leader(), state.leaderEpoch()));
    }

    /// The address of a node for the client of `connection`.
    public Optional<Node> node(int id, ClientConnection connection) {
        Optional<NodeImage> node = image.get().node(id);
        if (node.isEmpty()) return Optional.empty();
        return addresses
                .endpointFor(id, connection)
                .map(endpoint -> new Node(
                        id, endpoint.host(), endpoint.port(), node.get().rack()));
    }
}
