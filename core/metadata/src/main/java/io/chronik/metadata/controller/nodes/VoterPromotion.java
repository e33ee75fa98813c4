package io.chronik.metadata.controller.nodes;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;

/// Decides when to promote an observer to a voter of the metadata quorum. The number of voters grows to the
/// configured target, but stays odd, because an even number tolerates no more failures than one voter fewer. A voter
/// is removed only to give its vote to the directory that its node now has.
public final class VoterPromotion {
    /// How far behind an observer may be when it becomes a voter.
    private static final long MAX_LAG_ENTRIES = 1_000;

    private VoterPromotion() {}

    /// The next voter to add to the quorum `present`, if it has too few and an observer has caught up. `listener`
    /// is the listener between nodes.
    public static Optional<AddRaftVoterRequestData> next(
            DescribeQuorumResponseData.PartitionData present,
            ClusterImage image,
            int wanted,
            String listener,
            String clusterId,
            int timeoutMs) {
        Set<Integer> voters = new HashSet<>();
        for (ReplicaState voter : present.currentVoters()) voters.add(voter.replicaId());
        List<NodeImage> candidates = image.nodes().values().stream()
                .filter(NodeImage::takesReplicas)
                .filter(node -> !voters.contains(node.id()))
                .filter(node -> endpoint(node, listener).isPresent())
                .toList();
        if (voters.size() >= odd(Math.min(wanted, voters.size() + candidates.size()))) return Optional.empty();
        return candidates.stream()
                .filter(node -> follows(node, present))
                .min(Comparator.comparingInt(NodeImage::id))
                .map(node -> request(node, endpoint(node, listener).orElseThrow(), clusterId, timeoutMs));
    }

    /// Two changes that move a vote from one directory of a node to another.
    public record Move(RemoveRaftVoterRequestData remove, AddRaftVoterRequestData add) {}

    /// The next vote to move: that of a node which runs with another directory, and has caught up with it.
    public static Optional<Move> nextMove(
            DescribeQuorumResponseData.PartitionData present,
            ClusterImage image,
            String listener,
            String clusterId,
            int timeoutMs) {
        for (ReplicaState voter : present.currentVoters()) {
            NodeImage node = image.node(voter.replicaId()).orElse(null);
            if (node == null || node.fenced() || node.directoryId().equals(voter.replicaDirectoryId())) continue;
            Optional<NodeImage.Endpoint> endpoint = endpoint(node, listener);
            if (endpoint.isEmpty() || !follows(node, present)) continue;
            var remove = new RemoveRaftVoterRequestData()
                    .setClusterId(clusterId)
                    .setVoterId(node.id())
                    .setVoterDirectoryId(voter.replicaDirectoryId());
            return Optional.of(new Move(remove, request(node, endpoint.get(), clusterId, timeoutMs)));
        }
        return Optional.empty();
    }

    private static int odd(int count) {
        return count % 2 == 0 ? count - 1 : count;
    }

    private static boolean follows(NodeImage node, DescribeQuorumResponseData.PartitionData present) {
        return present.observers().stream()
                .anyMatch(observer -> observer.replicaId() == node.id()
                        && observer.replicaDirectoryId().equals(node.directoryId())
                        && observer.logEndOffset() >= present.highWatermark() - MAX_LAG_ENTRIES);
    }

    private static Optional<NodeImage.Endpoint> endpoint(NodeImage node, String listener) {
        return node.endpoints().stream()
                .filter(endpoint -> endpoint.listener().equals(listener))
                .findFirst();
    }

    private static AddRaftVoterRequestData request(
            NodeImage node, NodeImage.Endpoint endpoint, String clusterId, int timeoutMs) {
        AddRaftVoterRequestData request = new AddRaftVoterRequestData()
                .setClusterId(clusterId)
                .setTimeoutMs(timeoutMs)
                .setVoterId(node.id())
                .setVoterDirectoryId(node.directoryId());
        request.listeners()
                .add(new AddRaftVoterRequestData.Listener()
                        .setName(endpoint.listener())
                        .setHost(endpoint.host())
                        .setPort(endpoint.port()));
        return request;
    }
}
