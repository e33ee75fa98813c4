package io.chronik.protocol.balancing;

import java.util.List;
import java.util.Optional;

/// The moves of a rebalance, or of a change of replication factors.
///
/// @param replicaMoves the number of replicas that are copied to another node
/// @param leaderChanges the number of partitions that get another preferred leader
/// @param bytes how much is copied
/// @param moves the first [#MAX_LISTED] of the `partitions` that change, in order
public record MovesPlan(
        int partitions, int replicaMoves, int leaderChanges, long bytes, List<NodeLoad> nodes, List<Move> moves) {
    public static final int MAX_LISTED = 1_000;

    /// `leaders` count preferred leaderships. `diskPercent` is the present usage, if the node has reported it.
    public record NodeLoad(
            int id,
            Optional<String> rack,
            int replicasBefore,
            int replicasAfter,
            int leadersBefore,
            int leadersAfter,
            Optional<Integer> diskPercent) {}

    public record Move(String topic, int partition, List<Integer> from, List<Integer> to, long bytes) {}
}
