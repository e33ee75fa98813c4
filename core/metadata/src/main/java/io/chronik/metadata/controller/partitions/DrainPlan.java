package io.chronik.metadata.controller.partitions;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Drains a node by reassigning a few of its partitions at a time. Each replica goes to the node with the fewest
/// replicas, preferably in a rack that has no replica of that partition.
public final class DrainPlan {
    private final ClusterImage image;
    private final ReplicaTargets targets;
    private final Racks racks;

    private DrainPlan(ClusterImage image) {
        this.image = image;
        this.targets = new ReplicaTargets(image);
        this.racks = new Racks(image);
    }

    /// The reassignments to start now, so that at most `maxMoves` partitions move off `nodeId` at a time.
    /// Partitions that no other node can take are skipped.
    public static List<Command> next(ClusterImage image, int nodeId, int maxMoves) {
        return new DrainPlan(image).next(nodeId, maxMoves);
    }

    /// The reassignments to start now for all draining nodes.
    public static List<Command> next(ClusterImage image, int maxMoves) {
        List<Command> commands = new ArrayList<>();
        ClusterImage newest = image;
        List<Integer> draining = image.nodes().values().stream()
                .filter(NodeImage::draining)
                .map(NodeImage::id)
                .sorted()
                .toList();
        for (int node : draining) {
            List<Command> moves = next(newest, node, maxMoves);
            for (Command move : moves) newest = newest.apply(move);
            commands.addAll(moves);
        }
        return commands;
    }

    private List<Command> next(int nodeId, int maxMoves) {
        List<Command> moves = new ArrayList<>();
        int moving = 0;
        for (TopicImage topic : image.topicsOf(nodeId)) {
            for (PartitionImage state : topic.partitions()) {
                if (state.removing().contains(nodeId)) moving++;
            }
        }
        for (TopicImage topic : image.topicsOf(nodeId)) {
            for (int index = 0; index < topic.partitions().size(); index++) {
                if (moving >= maxMoves) return moves;
                PartitionImage state = topic.partitions().get(index);
                if (state.moving() || !state.replicas().contains(nodeId)) continue;
                Optional<PartitionImage> moved = move(state, nodeId);
                if (moved.isEmpty()) continue;
                moves.add(new Command.AssignPartition(topic.id(), index, moved.get()));
                moving++;
            }
        }
        return moves;
    }

    /// Whether the move would cost a rack only because a node is down. While the replica works, waiting costs nothing.
    private boolean awaitsRack(PartitionImage state, int from, int to) {
        return state.isr().contains(from)
                && racks.gain(state.replicas(), from, to) < 0
                && image.nodes().values().stream()
                        .filter(node -> !node.draining() && !state.replicas().contains(node.id()))
                        .anyMatch(node -> racks.gain(state.replicas(), from, node.id()) >= 0);
    }

    private Optional<PartitionImage> move(PartitionImage state, int from) {
        List<Integer> kept = Reassignments.without(state.replicas(), List.of(from));
        return targets.next(kept, state.replicas())
                .filter(to -> !awaitsRack(state, from, to))
                .flatMap(to -> {
                    List<Integer> replicas = state.replicas().stream()
                            .map(replica -> replica == from ? to : replica)
                            .toList();
                    return AlterReassignments.begin(image, state, replicas);
                });
    }
}
