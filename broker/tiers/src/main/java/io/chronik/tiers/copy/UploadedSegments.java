package io.chronik.tiers.copy;

import io.chronik.log.disk.LogFailure;
import io.chronik.log.segment.SegmentInfo;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.SpaceLimits;
import io.chronik.log.space.SpaceUser;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.partitions.RemoteParts;
import io.chronik.partitions.holds.HoldReport;
import io.chronik.partitions.holds.Holds;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReplicaTiering;
import io.chronik.replication.holds.Deleter;
import io.chronik.replication.holds.Deletion;
import io.chronik.replication.holds.HoldPolicy;
import io.chronik.replication.holds.Pressure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The local segments that are in the object store. They yield to a disk that fills, oldest first, on leaders and
/// followers. A segment that still grows cannot go, so it also rolls large ones. Thread-safe; it may block on the disk.
final class UploadedSegments implements SpaceUser {
    private static final Logger LOG = LoggerFactory.getLogger(UploadedSegments.class);

    /// It frees one part in this many of its mark more than it must, so that it does not run all the time.
    private static final int MARGIN_SHARE = 12;

    /// Active segments may take the disk's size divided by this, or the free space of a filling one.
    private static final int ACTIVE_SHARE = 10;

    private static final long ANY_AGE_MS = Duration.ofDays(3_650).toMillis();

    private final Iterable<ReplicaTiering> partitions;
    private final IntSupplier limitPercent;
    private final Holds holds;
    private final Set<ReplicaTiering> asking = ConcurrentHashMap.newKeySet();
    private volatile long marginBytes;

    /// `newestMs` also covers the partition's earlier segments, which must go first.
    private record Droppable(ReplicaTiering partition, long endOffset, long sizeBytes, long newestMs) {}

    UploadedSegments(Iterable<ReplicaTiering> partitions, Holds holds, IntSupplier limitPercent) {
        this.holds = holds;
        this.partitions = partitions;
        this.limitPercent = limitPercent;
    }

    @Override
    public long sizeBytes() {
        return sizeOf(uploaded());
    }

    @Override
    public long yieldableBytes(SpaceLimits limits) {
        return sizeOf(droppable());
    }

    @Override
    public long minFreeBytes(SpaceLimits limits) {
        long markBytes = Math.max(limits.lastResortBytes(), spareBytes(limits.totalBytes()));
        marginBytes = markBytes / MARGIN_SHARE;
        return markBytes;
    }

    @Override
    public boolean isFreeing() {
        return !asking.isEmpty();
    }

    private long spareBytes(long totalBytes) {
        return totalBytes - (long) (totalBytes * (limitPercent.getAsInt() / 100.0));
    }

    private static long sizeOf(List<Droppable> segments) {
        return segments.stream().mapToLong(Droppable::sizeBytes).sum();
    }

    /// Whether a disk is fuller than the limit.
    boolean isFilling(DiskSpace.Usage usage) {
        return usage.usableBytes() < spareBytes(usage.totalBytes());
    }

    /// Returns whether this node's disk [#isFilling].
    boolean check(DiskSpace.Usage usage) {
        boolean isFilling = isFilling(usage);
        if (usage.totalBytes() > 0)
            rollAbove(Math.max(isFilling ? usage.usableBytes() : usage.totalBytes(), usage.totalBytes() / ACTIVE_SHARE)
                    / ACTIVE_SHARE);
        return isFilling;
    }

    /// Rolls the larger active segments if all together exceed `maxBytes`.
    private void rollAbove(long maxBytes) {
        Map<ReplicaTiering, Long> sizes = new LinkedHashMap<>();
        for (ReplicaTiering partition : partitions) {
            PartitionView view = partition.view();
            if (isTiered(view) && view.log().sealedEndOffset() < view.log().endOffset())
                sizes.put(
                        partition,
                        RemoteLogs.sizeBytes(view.log().segmentsFrom(view.log().sealedEndOffset())));
        }
        long totalBytes = sizes.values().stream().mapToLong(Long::longValue).sum();
        if (totalBytes <= maxBytes) return;
        sizes.forEach((partition, sizeBytes) -> {
            if (sizeBytes >= totalBytes / sizes.size() / 2) onLane(partition, partition::roll);
        });
    }

    private List<Droppable> uploaded() {
        List<Droppable> uploaded = new ArrayList<>();
        for (ReplicaTiering partition : partitions) addDroppable(partition, uploaded);
        return uploaded;
    }

    private List<Droppable> droppable() {
        List<Droppable> droppable = uploaded();
        // What was held at the last attempt must not take the turn of what can go.
        for (HoldReport.Stop stop : holds.needLocalLog() ? holds.report().stops() : List.<HoldReport.Stop>of())
            droppable.removeIf(segment -> segment.partition.readOnly().equals(stop.partition())
                    && segment.endOffset > stop.clearance().endOffset());
        return droppable;
    }

    @Override
    public void free(long bytes) {
        long wantedBytes = bytes + marginBytes;
        List<Droppable> droppable = droppable();
        droppable.sort(Comparator.comparingLong(Droppable::newestMs));
        Map<ReplicaTiering, Long> endOffsets = new LinkedHashMap<>();
        long sizeBytes = 0;
        for (Droppable segment : droppable) {
            if (sizeBytes >= wantedBytes) break;
            endOffsets.put(segment.partition, segment.endOffset);
            sizeBytes += segment.sizeBytes;
        }
        if (endOffsets.isEmpty()) return;
        LOG.atInfo()
                .addKeyValue("partitions", endOffsets.size())
                .addKeyValue("bytes", sizeBytes)
                .log("the disk is filling up; dropping local segments that are in the object store");
        endOffsets.forEach(this::drop);
    }

    private void addDroppable(ReplicaTiering partition, List<Droppable> droppable) {
        PartitionView view = partition.view();
        if (!isTiered(view)) return;
        // From 0, because a follower has segments below the start offset that it has taken over.
        Deletion all = Deletion.of(Deleter.DISK_RELIEF, 0, view.highWatermark());
        long limitOffset = HoldPolicy.decide(all, List.of(PendingUploads.of(view)), Pressure.FILLING, 0)
                .endOffset();
        long newestMs = -1;
        for (SegmentInfo segment : view.log().segmentsFrom(0)) {
            if (segment.nextOffset() > limitOffset || segment.sizeBytes() == 0) return;
            newestMs = Math.max(newestMs, segment.newestMs());
            droppable.add(new Droppable(partition, segment.nextOffset(), segment.sizeBytes(), newestMs));
        }
    }

    /// A restored copy stops being served once the leader has all its records.
    private static boolean isTiered(PartitionView view) {
        return RemoteParts.logOf(view).mode() == RemoteLog.Mode.TIERED;
    }

    private void drop(ReplicaTiering partition, long endOffset) {
        if (!asking.add(partition)) return;
        long fromOffset = partition.view().log().startOffset();
        // Whatever could ever be held from retention needs the local log, such as a dead letter of any age.
        Deletion wanted = holds.needLocalLog()
                ? new Deletion(Deleter.LOCAL_RETENTION, fromOffset, endOffset, fromOffset, ANY_AGE_MS)
                : Deletion.of(Deleter.DISK_RELIEF, fromOffset, endOffset);
        var _ = holds.clear(partition.readOnly(), wanted).thenAccept(clearedOffset -> {
            onLane(partition, () -> partition.dropUploaded(clearedOffset));
            partition.lane().execute(() -> asking.remove(partition));
        });
    }

    private static void onLane(ReplicaTiering partition, Runnable change) {
        partition.lane().execute(() -> {
            try {
                if (isTiered(partition.view())) change.run();
            } catch (LogFailure failure) {
                LOG.atError()
                        .setCause(failure)
                        .addKeyValue("partition", partition.id())
                        .log("could not drop uploaded segments");
            }
        });
    }
}
