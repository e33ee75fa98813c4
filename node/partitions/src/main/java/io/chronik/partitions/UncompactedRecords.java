package io.chronik.partitions;

import io.chronik.log.LogCompaction;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.SegmentInfo;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.SpaceLimits;
import io.chronik.log.space.SpaceUser;
import io.chronik.log.space.Writer;
import io.chronik.partitions.holds.HeldBytes;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import io.chronik.replication.WallClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// Has the compacted logs of a disk that fills compacted early, whatever their dirty ratio. Thread-safe.
final class UncompactedRecords implements SpaceUser {
    /// Records that a compaction has had to leave, such as young or held ones, count again after this time. It doubles
    /// while nothing is compacted.
    private static final long MIN_RETRY_MS = 10_000;

    private static final long MAX_RETRY_MS = 160_000;

    /// @param compactedOffset how far the log was compacted before it
    private record Attempt(long endOffset, long compactedOffset, long atMs, long retryMs) {}

    private record Dirty(Partition partition, long sizeBytes) {}

    private final Supplier<List<Partition>> compacted;
    private final DiskSpace space;
    private final WallClock clock;
    private final Map<Partition, Attempt> attempts = new ConcurrentHashMap<>();
    private volatile Runnable compactNow = () -> {};

    UncompactedRecords(Supplier<List<Partition>> compacted, DiskSpace space, WallClock clock) {
        this.compacted = compacted;
        this.space = space;
        this.clock = clock;
    }

    /// `start` makes the compaction thread skip its pause.
    void compactWith(Runnable start) {
        compactNow = start;
    }

    @Override
    public long sizeBytes() {
        return compacted.get().stream()
                .mapToLong(partition -> dirtyBytes(partition.view(), 0))
                .sum();
    }

    long largestSegmentBytes() {
        return compacted.get().stream()
                .map(partition -> partition.view().log())
                .flatMap(log -> log.segmentsFrom(log.startOffset()).stream())
                .mapToLong(SegmentInfo::sizeBytes)
                .max()
                .orElse(0);
    }

    /// Nothing while it is little beside the room that is left, so that a disk which stays this full is not compacted
    /// all the time.
    @Override
    public long yieldableBytes(SpaceLimits limits) {
        List<Dirty> dirty = dirty();
        long sizeBytes = dirty.stream().mapToLong(Dirty::sizeBytes).sum();
        boolean isUnderWay =
                dirty.stream().anyMatch(each -> each.partition.compaction().isPressed());
        long enoughBytes = Math.max(space.roomBytes(Writer.RECORDS) / 2, limits.reserveBytes() / 8);
        return isUnderWay || sizeBytes >= enoughBytes ? sizeBytes : 0;
    }

    @Override
    public long minFreeBytes(SpaceLimits limits) {
        return limits.fillingBytes();
    }

    /// A compaction that is under way ends first, or the logs would roll again and again.
    @Override
    public void free(long bytes) {
        List<Dirty> dirty = dirty();
        if (dirty.stream().noneMatch(each -> each.partition.compaction().isPressed())) {
            long sizeBytes = dirty.stream().mapToLong(Dirty::sizeBytes).sum();
            for (Dirty each : dirty) if (each.sizeBytes >= sizeBytes / dirty.size() / 2) press(each.partition);
        }
        compactNow.run();
    }

    private void press(Partition partition) {
        PartitionView view = partition.view();
        long compactedOffset = view.log().compactionLevel().dedupedEndOffset();
        Attempt last = attempts.get(partition);
        long retryMs = last == null || last.compactedOffset != compactedOffset
                ? MIN_RETRY_MS
                : Math.min(2 * last.retryMs, MAX_RETRY_MS);
        attempts.put(partition, new Attempt(view.lastStableOffset(), compactedOffset, clock.nowMs(), retryMs));
        PartitionMaintenance.onLane(partition, "could not start a compaction", () -> {
            partition.compaction().press();
            compactNow.run();
        });
    }

    private List<Dirty> dirty() {
        long nowMs = clock.nowMs();
        attempts.values().removeIf(attempt -> Math.abs(nowMs - attempt.atMs) > 2 * MAX_RETRY_MS);
        long roomBytes = space.roomBytes(Writer.RECORDS);
        List<Dirty> dirty = new ArrayList<>();
        for (Partition partition : compacted.get()) {
            Attempt last = attempts.get(partition);
            boolean isPressed = partition.compaction().isPressed();
            boolean isRecent = last != null && !isPressed && Math.abs(nowMs - last.atMs) <= last.retryMs;
            PartitionView view = partition.view();
            long sizeBytes = dirtyBytes(view, last != null && isRecent ? last.endOffset : 0);
            if (sizeBytes > 0 && (isPressed || sizeBytes >= LogCompaction.pressedBytes(view.log(), roomBytes)))
                dirty.add(new Dirty(partition, sizeBytes));
        }
        return dirty;
    }

    private static long dirtyBytes(PartitionView view, long fromOffset) {
        LogView log = view.log();
        if (view.tiered() || log.damaged()) return 0;
        long dirtyOffset = Math.max(fromOffset, log.compactionLevel().dedupedEndOffset());
        return HeldBytes.local(view, dirtyOffset, view.lastStableOffset());
    }
}
