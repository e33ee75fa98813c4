package io.chronik.metadata;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/// What the balancer is doing. It is part of the metadata, so a new controller continues the work, and every node
/// knows which reassignments to throttle.
///
/// @param joinPending whether a node has joined since replicas were last balanced
/// @param trigger why a rebalance is running
/// @param throttleBytesPerSecond the operator's rate for the current work, or [#CONFIGURED_THROTTLE]
/// @param progress of the current work, or of the last if there is none
/// @param moves the reassignments in progress that the balancer has started
public record Rebalance(
        boolean joinPending, Trigger trigger, long throttleBytesPerSecond, Progress progress, List<Move> moves) {
    public static final long CONFIGURED_THROTTLE = 0;
    public static final Rebalance IDLE =
            new Rebalance(false, Trigger.NONE, CONFIGURED_THROTTLE, Progress.NONE, List.of());

    public Rebalance {
        moves = List.copyOf(moves);
    }

    /// The names are stored.
    public enum Trigger {
        NONE,
        JOIN,
        DISK,
        OPERATOR
    }

    /// Counts the partitions whose set of replicas changes. The moves that are left include those in progress.
    public record Progress(int doneMoves, long doneBytes, int leftMoves, long leftBytes) {
        public static final Progress NONE = new Progress(0, 0, 0, 0);
    }

    public record PartitionKey(Uuid topicId, int partition) {
        public Optional<PartitionImage> in(ClusterImage image) {
            return image.topic(topicId)
                    .filter(topic -> partition < topic.partitions().size())
                    .map(topic -> topic.partitions().get(partition));
        }
    }

    /// Changes a partition's replicas. `sizeBytes` is the size of one replica when the move was planned.
    public record Move(PartitionKey key, List<Integer> from, List<Integer> to, long sizeBytes) {
        public Move {
            from = List.copyOf(from);
            to = List.copyOf(to);
        }

        /// The nodes that must copy the partition.
        public List<Integer> added() {
            return to.stream().filter(node -> !from.contains(node)).toList();
        }

        public long copiedBytes() {
            return sizeBytes * added().size();
        }

        /// Whether only the preferred leader changes.
        public boolean isReorder() {
            return !isResize() && from.containsAll(to);
        }

        /// Whether the replication factor changes.
        public boolean isResize() {
            return from.size() != to.size();
        }
    }

    public Rebalance withJoinPending() {
        return new Rebalance(true, trigger, throttleBytesPerSecond, progress, moves);
    }
}
