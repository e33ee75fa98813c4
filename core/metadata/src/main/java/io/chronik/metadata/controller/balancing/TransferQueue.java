package io.chronik.metadata.controller.balancing;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The partitions that one node can pass to another, the best first. The criteria are, in order:
///
/// 1. The load [prefers][Load#isPreferred] the move.
/// 2. The source has the largest surplus of partitions with that replication factor. A node that got only
///    single-replica partitions would have to lead them all.
/// 3. It has the largest surplus of that topic.
/// 4. The partition is the smallest.
///
/// Moves only make an entry worse, so an entry is ranked again when it reaches the top, not after each move.
final class TransferQueue {
    private static final Comparator<Cursor> BEST_FIRST = Comparator.<Cursor, Boolean>comparing(
                    cursor -> !cursor.preferredOnly)
            .thenComparingInt(cursor -> -cursor.surplus)
            .thenComparingLong(cursor -> cursor.sizeBytes)
            .thenComparingInt(cursor -> cursor.group.topic());

    private final NodeShare from;
    private final NodeShare to;
    private final Load load;
    private final SortedMap<Integer, PriorityQueue<Cursor>> byReplicationFactor = new TreeMap<>();

    TransferQueue(NodeShare from, NodeShare to, Load load) {
        this.from = from;
        this.to = to;
        this.load = load;
        from.candidates.forEach((group, partitions) -> {
            for (boolean preferredOnly : new boolean[] {true, false}) {
                Cursor cursor = new Cursor(group, partitions, preferredOnly);
                if (!cursor.advance()) continue;
                cursor.rank();
                byReplicationFactor
                        .computeIfAbsent(group.replicationFactor(), _ -> new PriorityQueue<>(BEST_FIRST))
                        .add(cursor);
            }
        });
    }

    Optional<PlannedPartition> best() {
        Cursor best = null;
        for (PriorityQueue<Cursor> cursors : byReplicationFactor.values()) {
            Cursor top = top(cursors);
            if (top != null && (best == null || isBetter(top, best))) best = top;
        }
        return best == null ? Optional.empty() : Optional.of(best.partition());
    }

    private boolean isBetter(Cursor one, Cursor other) {
        if (one.preferredOnly != other.preferredOnly) return one.preferredOnly;
        return factorSurplus(one) > factorSurplus(other);
    }

    private int factorSurplus(Cursor cursor) {
        int factor = cursor.group.replicationFactor();
        return from.countWithFactor(factor) - to.countWithFactor(factor);
    }

    private static @Nullable Cursor top(PriorityQueue<Cursor> cursors) {
        while (!cursors.isEmpty()) {
            Cursor top = cursors.element();
            boolean hasMore = top.advance();
            if (hasMore && top.isRanked()) return top;
            cursors.remove();
            if (!hasMore) continue;
            top.rank();
            cursors.add(top);
        }
        return null;
    }

    /// Walks through the source's partitions of one group.
    private final class Cursor {
        private final NodeShare.Group group;
        private final List<PlannedPartition> partitions;
        private final boolean preferredOnly;
        private int index;
        private int surplus;
        private long sizeBytes;

        Cursor(NodeShare.Group group, List<PlannedPartition> partitions, boolean preferredOnly) {
            this.group = group;
            this.partitions = partitions;
            this.preferredOnly = preferredOnly;
        }

        PlannedPartition partition() {
            return partitions.get(index);
        }

        /// Skips the partitions that cannot move. Returns whether one is left.
        boolean advance() {
            while (index < partitions.size() && !qualifies(partition())) index++;
            return index < partitions.size();
        }

        private boolean qualifies(PlannedPartition partition) {
            return load.canMove(partition, from.id, to.id)
                    && (!preferredOnly || load.isPreferred(partition, from.id, to.id));
        }

        boolean isRanked() {
            return surplus == from.count(group) - to.count(group) && sizeBytes == partition().sizeBytes;
        }

        void rank() {
            surplus = from.count(group) - to.count(group);
            sizeBytes = partition().sizeBytes;
        }
    }
}
