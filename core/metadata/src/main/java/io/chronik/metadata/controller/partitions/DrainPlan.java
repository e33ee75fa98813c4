package io.chronik.metadata.controller.partitions;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.Uuid;

/// Drains a node by reassigning a few of its partitions at a time. Each replica goes to the node with the fewest
/// replicas, preferably in a rack that has no replica of that partition, and then on a disk that has room.
public final class DrainPlan {
    /// Beyond `maxMoves`, further replicas move while all that are moving are smaller than this together.
    private static final long SMALL_MOVES_BYTES = 1L << 30;

    /// What a move counts at least, which allows 2,048 at a time.
    private static final long MIN_MOVE_BYTES = 512 << 10;

    private final Sizes sizes;
    private final ClusterImage image;
    private final ReplicaTargets targets;
    private final Racks racks;

    /// What the running and planned moves bring to each node.
    private final Map<Integer, Long> arrivingBytes = new HashMap<>();

    /// The size of a replica, if its node has reported that.
    @FunctionalInterface
    public interface Sizes {
        OptionalLong bytesOf(int nodeId, Uuid topicId, int partition);

        /// What the node's disk can take before it is short.
        default long roomBytes(int nodeId) {
            return Long.MAX_VALUE;
        }
    }

    private DrainPlan(ClusterImage image, Sizes sizes) {
        this.sizes = sizes;
        this.image = image;
        this.targets = new ReplicaTargets(image);
        this.racks = new Racks(image);
    }

    /// The reassignments to start now, so that at most `maxMoves` partitions move off each draining node at a time.
    /// Partitions that no other node can take are skipped.
    public static List<Command> next(ClusterImage image, int maxMoves) {
        return next(image, maxMoves, (_, _, _) -> OptionalLong.empty());
    }

    /// The reassignments to start now, with more moves of replicas that are known to be small.
    public static List<Command> next(ClusterImage image, int maxMoves, Sizes sizes) {
        List<Command> commands = new ArrayList<>();
        ClusterImage newest = image;
        List<Integer> draining = image.nodes().values().stream()
                .filter(NodeImage::draining)
                .map(NodeImage::id)
                .sorted()
                .toList();
        for (int node : draining) {
            List<Command> moves = new DrainPlan(newest, sizes).next(node, maxMoves);
            for (Command move : moves) newest = newest.apply(move);
            commands.addAll(moves);
        }
        return commands;
    }

    private List<Command> next(int nodeId, int maxMoves) {
        List<Command> moves = new ArrayList<>();
        int moving = 0;
        long movingBytes = 0;
        for (TopicImage topic : image.topicsOf(nodeId)) {
            for (int index = 0; index < topic.partitions().size(); index++) {
                if (!topic.partitions().get(index).removing().contains(nodeId)) continue;
                moving++;
                movingBytes += bytesOf(topic, index);
                onMoving(topic.partitions().get(index), knownBytesOf(topic, index));
            }
        }
        for (TopicImage topic : image.topicsOf(nodeId)) {
            for (int index = 0; index < topic.partitions().size(); index++) {
                PartitionImage state = topic.partitions().get(index);
                if (state.moving() || !state.replicas().contains(nodeId)) continue;
                if (moving >= maxMoves && movingBytes + bytesOf(topic, index) > SMALL_MOVES_BYTES) return moves;
                Optional<PartitionImage> moved = move(state, nodeId, knownBytesOf(topic, index));
                if (moved.isEmpty()) continue;
                onMoving(moved.get(), knownBytesOf(topic, index));
                moves.add(new Command.AssignPartition(topic.id(), index, moved.get()));
                movingBytes += bytesOf(topic, index);
                moving++;
            }
        }
        return moves;
    }

    private long bytesOf(TopicImage topic, int index) {
        int leader = topic.partitions().get(index).leader();
        return Math.max(MIN_MOVE_BYTES, sizes.bytesOf(leader, topic.id(), index).orElse(SMALL_MOVES_BYTES));
    }

    private long knownBytesOf(TopicImage topic, int index) {
        return sizes.bytesOf(topic.partitions().get(index).leader(), topic.id(), index)
                .orElse(0);
    }

    private void onMoving(PartitionImage state, long bytes) {
        for (int node : state.adding()) arrivingBytes.merge(node, bytes, Long::sum);
    }

    /// Whether the move would cost a rack only because a node is down. While the replica works, waiting costs nothing.
    private boolean awaitsRack(PartitionImage state, int from, int to) {
        return state.isr().contains(from)
                && racks.gain(state.replicas(), from, to) < 0
                && image.nodes().values().stream()
                        .filter(node -> !node.draining() && !state.replicas().contains(node.id()))
                        .anyMatch(node -> racks.gain(state.replicas(), from, node.id()) >= 0);
    }

    private Optional<PartitionImage> move(PartitionImage state, int from, long bytes) {
        List<Integer> kept = Reassignments.without(state.replicas(), List.of(from));
        return targets.nextWithRoom(
                        kept, state.replicas(), to -> bytes + arrivingBytes.getOrDefault(to, 0L) <= sizes.roomBytes(to))
                .filter(to -> !awaitsRack(state, from, to))
                .flatMap(to -> {
                    List<Integer> replicas = state.replicas().stream()
                            .map(replica -> replica == from ? to : replica)
                            .toList();
                    return AlterReassignments.begin(image, state, replicas);
                });
    }
}
