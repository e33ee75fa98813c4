package io.chronik.tiers.copy;

import io.chronik.log.producer.ActiveProducer;
import io.chronik.log.read.LogView;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.partitions.RemoteParts;
import io.chronik.replication.PartitionView;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.format.RemoteSegment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;

/// The high watermarks at which a leader's copy must end once, for the cuts of the backup
/// (`docs/design/backup.md`). A mark that can no longer be met is dropped, and the controller takes another
/// cut. Owned by the copier's lane.
final class CutMarks {
    /// A mark with the last stable offset and the compaction count of the log when it was marked.
    private record Pending(CutMark mark, Goal goal, long stableEnd, long compactionCount) {
        /// Compaction removes values for successors that the cut lacks if it has used a record beyond the mark, or the
        /// commit of a transaction that was open there.
        boolean isOvertakenIn(LogView local) {
            return local.cleanEndOffset() > goal.endOffset()
                    || (local.compactionCount() != compactionCount
                            && local.compactionLevel().usesFrom(goal.endOffset()));
        }
    }

    /// Oldest first. The controller keeps only a few cuts.
    private final List<Pending> pending = new ArrayList<>(0);

    private final List<CutMark> reached = new ArrayList<>(0);

    private long reachedEnd;

    /// No upload is beyond the mark, because all were planned from earlier views.
    CutMark add(long cutId, TopicIdPartition id, PartitionView view, long wallMs) {
        RemoteLog log = RemoteParts.logOf(view);
        Goal goal = new Goal(view.startOffset(), view.highWatermark(), wallMs);
        boolean isCopied = log.startOffset() == goal.startOffset()
                && log.endOffset() == goal.endOffset()
                && RemoteLogs.matches(log, view.log());
        boolean isTransactional = view.log().producers().stream().anyMatch(ActiveProducer::isTransactional);
        CutMark mark = new CutMark(
                cutId,
                id.topicId(),
                id.partition(),
                view.leaderEpoch(),
                isTransactional,
                usedEnd(view.log(), view.lastStableOffset()),
                isCopied ? log.version() : -1,
                Optional.empty());
        if (isCopied) reachedEnd = goal.endOffset();
        else
            pending.add(
                    new Pending(mark, goal, view.lastStableOffset(), view.log().compactionCount()));
        return mark;
    }

    /// The end of the newest cut that this leader has reached.
    long reachedEnd() {
        return reachedEnd;
    }

    boolean isPending() {
        return !pending.isEmpty();
    }

    /// Call it with each remote log before the next is planned. Returns whether the goal has changed.
    boolean onSeen(LogView local, RemoteLog log, long copiedEnd, Optional<Manifest> manifest) {
        int before = pending.size();
        while (isPending() && settle(pending.getFirst(), local, log, copiedEnd, manifest)) pending.removeFirst();
        return pending.size() < before;
    }

    private boolean settle(Pending first, LogView local, RemoteLog log, long copiedEnd, Optional<Manifest> manifest) {
        Goal goal = first.goal;
        if (goal.startOffset() >= goal.endOffset()) {
            reached.add(first.mark.reachedBy(log.emptyAt(goal.startOffset()), 0));
            return true;
        }
        if (first.isOvertakenIn(local)) return true;
        if (copiedEnd < goal.endOffset()) return local.startOffset() >= goal.endOffset();
        // An upload finds nothing if its records were deleted first.
        boolean isDeleted = log.endOffset() < goal.endOffset()
                && local.startOffset() > Math.max(log.endOffset(), goal.startOffset());
        if (log.endOffset() <= goal.endOffset() && !isDeleted) {
            reachedEnd = goal.endOffset();
            startingAt(log, goal.startOffset(), manifest)
                    .ifPresent(cut -> reached.add(first.mark.reachedBy(cut, usedEnd(local, first.stableEnd))));
        }
        return true;
    }

    /// Call it for a mark that compaction has not overtaken.
    private static long usedEnd(LogView local, long stableEnd) {
        return Math.min(
                stableEnd,
                Math.max(local.cleanEndOffset(), local.compactionLevel().usedEndOffset()));
    }

    /// Empty if records of the cut were deleted before they were copied. A group may have needed them at the cut.
    private static Optional<RemoteLog> startingAt(RemoteLog log, long offset, Optional<Manifest> manifest) {
        List<RemoteSegment> listed = manifest.orElse(Manifest.EMPTY).segments();
        if (log.startOffset() > offset && (listed.isEmpty() || listed.getFirst().baseOffset() > offset))
            return Optional.empty();
        RemoteLog moved = log.withStart(offset, log.sizeBytes(), log.newestMs());
        return Optional.of(RemoteLogs.from(moved, offset, manifest));
    }

    /// Whether the oldest mark can be copied now. A served copy never passes the last stable offset, because local
    /// retention follows it.
    boolean isDue(PartitionView view) {
        return isPending()
                && (!view.remote().isServed() || pending.getFirst().goal.endOffset() <= view.lastStableOffset());
    }

    Goal goal(PartitionView view, RemoteLog log, long wallMs) {
        if (isDue(view)) return pending.getFirst().goal;
        long copiedEnd = log.mode().isServed() ? -1 : RemoteLogs.copiedEnd(log, view.log());
        return new Goal(view.log().startOffset(), Math.max(view.lastStableOffset(), copiedEnd), wallMs);
    }

    /// Forgets all other cuts. Returns whether the goal may have changed.
    boolean retain(Collection<Long> cutIds) {
        reached.removeIf(mark -> !cutIds.contains(mark.cutId()));
        return pending.removeIf(one -> !cutIds.contains(one.mark.cutId()));
    }

    Stream<CutMark> all() {
        return Stream.concat(reached.stream(), pending.stream().map(Pending::mark));
    }
}
