package io.chronik.server.usage;

import io.chronik.api.extension.PeerCall;
import io.chronik.base.Tags;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.protocol.extension.Extension;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.server.feature.ClusterContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// The offsets and sizes of a node's logs, read on request. The caller must apply the ACLs.
///
/// @param sizeBytes of all replicas on the node
/// @param led the requested partitions that the node leads
public record NodeUsage(long sizeBytes, List<Led> led) {
    private static final PeerCall<Request, NodeUsage> CALL = new PeerCall<>(
            new Extension<>(Tags.PEER_USAGE, "usage reports", Request.class, NodeUsage.class),
            PeerNetwork.Purpose.USAGE,
            3_000);

    /// Asks for the partitions of all topics, of one, or of none.
    public record Request(boolean allTopics, Optional<Uuid> topicId) {}

    /// @param generation changes when something other than an append may have changed `sizeBytes`
    public record Led(Uuid topicId, int partition, long startOffset, long endOffset, long sizeBytes, int generation) {}

    /// The usage by node id, for the nodes that respond. Blocks.
    public static Map<Integer, NodeUsage> ofAll(ClusterContext cluster, Request request) {
        return CALL.sendToAll(cluster, request, _ -> local(cluster, request)).byNode();
    }

    public static void respond(ClusterContext cluster, ClientRequest request) {
        CALL.respond(request, asked -> local(cluster, asked));
    }

    private static NodeUsage local(ClusterContext cluster, Request request) {
        long totalBytes = 0;
        List<Led> led = new ArrayList<>();
        for (ReadOnlyReplica replica : cluster.replicas().allReadOnly()) {
            PartitionView view = replica.view();
            TopicIdPartition id = replica.id();
            long sizeBytes = view.log().sizeBytes();
            totalBytes += sizeBytes;
            boolean isWanted = request.allTopics || request.topicId.equals(Optional.of(id.topicId()));
            if (!isWanted || !view.leading() || !view.servesLatest()) continue;
            int generation = Objects.hash(
                    view.leaderEpoch(), view.log().startOffset(), view.log().compactionLevel());
            led.add(new Led(
                    id.topicId(), id.partition(), view.startOffset(), view.highWatermark(), sizeBytes, generation));
        }
        return new NodeUsage(totalBytes, led);
    }
}
