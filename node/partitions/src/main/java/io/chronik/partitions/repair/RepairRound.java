package io.chronik.partitions.repair;

import io.chronik.log.disk.DiskFull;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogView;
import io.chronik.log.repair.Patch;
import io.chronik.log.repair.PatchSource;
import io.chronik.log.repair.SegmentRepair;
import io.chronik.log.segment.DamagedRange;
import io.chronik.replication.ReplicaRepair;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// One attempt to repair all damage of a replica, segment by segment. Its steps run one after the other, on the disk
/// readers and on the partition's lane.
final class RepairRound {
    private static final Logger LOG = LoggerFactory.getLogger(RepairRound.class);

    /// The offsets [fromOffset, toOffset) that an operator has given up.
    record Skip(long fromOffset, long toOffset, boolean force) {
        static final Skip NONE = new Skip(0, 0, false);
    }

    private final Repairs.Context context;
    private final ReplicaRepair partition;
    private final Skip skip;
    private final boolean isLasting;
    private final AtomicLong transferredBytes;
    private final Set<Integer> silent = new HashSet<>();

    /// Why a range is still damaged.
    private final Map<DamagedRange, RangeSearch.Reason> reasons = new LinkedHashMap<>();

    private boolean closed;
    private boolean progress;
    private long skippedCount;
    private long skippedInSegment;
    private long deletedOffset;

    /// See [RangeSearch] for `isLasting`.
    RepairRound(
            Repairs.Context context,
            ReplicaRepair partition,
            Skip skip,
            boolean isLasting,
            AtomicLong transferredBytes) {
        this.context = context;
        this.partition = partition;
        this.skip = skip;
        this.isLasting = isLasting;
        this.transferredBytes = transferredBytes;
    }

    CompletableFuture<Void> run() {
        return onLane(partition::damageToRepair)
                .thenCompose(ranges -> {
                    closed = ranges.isEmpty();
                    Map<Long, DamagedRange> bySegment = new LinkedHashMap<>();
                    ranges.orElse(List.of()).forEach(range -> bySegment.putIfAbsent(range.segmentBaseOffset(), range));
                    CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
                    for (DamagedRange range : bySegment.values()) all = all.thenCompose(_ -> repairSegmentOf(range));
                    return all;
                })
                .thenCompose(_ -> onLane(this::conclude))
                .thenAccept(_ -> escalate());
    }

    boolean isClosed() {
        return closed;
    }

    boolean madeProgress() {
        return progress;
    }

    long skippedCount() {
        return skippedCount;
    }

    private CompletableFuture<Void> repairSegmentOf(DamagedRange range) {
        return onLane(() -> partition.prepare(range))
                .thenCompose(prepared ->
                        prepared.isEmpty() ? CompletableFuture.completedFuture(null) : repair(prepared.get()));
    }

    private CompletableFuture<Void> repair(SegmentRepair repair) {
        skippedInSegment = 0;
        CompletableFuture<Void> written = new CompletableFuture<>();
        context.diskReaders().execute(() -> attempt(written, () -> fill(repair, 0, written)));
        return written.exceptionally(failure -> {
                    logFailure(partition, failure);
                    return null;
                })
                .thenCompose(_ -> onLane(() -> complete(repair)));
    }

    private interface Step {
        void run() throws IOException;
    }

    private static void attempt(CompletableFuture<?> result, Step step) {
        try {
            step.run();
        } catch (IOException | RuntimeException failure) {
            result.completeExceptionally(failure);
        }
    }

    /// Goes on with the first damaged offset from `offset` on.
    private void fill(SegmentRepair repair, long offset, CompletableFuture<Void> written) throws IOException {
        for (DamagedRange range : repair.ranges()) {
            long from = Math.max(
                    Math.max(offset, range.fromOffset()), partition.view().log().startOffset());
            if (from >= range.toOffset()) continue;
            var search = new RangeSearch(
                            context, partition.readOnly(), repair, from, range.toOffset(), silent, isLasting)
                    .run();
            var _ = search.whenCompleteAsync(
                    (_, _) -> attempt(written, () -> fill(repair, apply(repair, range, from, search.join()), written)),
                    context.diskReaders());
            return;
        }
        repair.finish();
        written.complete(null);
    }

    /// Returns the offset at which to go on.
    private long apply(SegmentRepair repair, DamagedRange range, long offset, RangeSearch.Result result)
            throws IOException {
        return switch (result) {
            case RangeSearch.Found(Patch patch, PatchSource source) -> {
                if (source.id() != context.nodeId())
                    transferredBytes.addAndGet(patch.batches().remaining());
                repair.add(patch, source);
                yield patch.toOffset();
            }
            case RangeSearch.Missing(long nextOffset, RangeSearch.Reason reason) -> {
                reasons.merge(range, reason, (one, other) -> one.compareTo(other) > 0 ? one : other);
                if (reason == RangeSearch.Reason.DELETED) deletedOffset = nextOffset;
                else if (skip.force || reason == RangeSearch.Reason.NO_COPY)
                    skip(repair, Math.max(offset, skip.fromOffset), Math.min(nextOffset, skip.toOffset));
                yield nextOffset;
            }
        };
    }

    private void skip(SegmentRepair repair, long fromOffset, long toOffset) throws IOException {
        if (fromOffset >= toOffset) return;
        repair.skip(fromOffset, toOffset);
        skippedInSegment += toOffset - fromOffset;
    }

    private @Nullable Void complete(SegmentRepair repair) {
        try (repair) {
            if (!partition.complete(repair)) return null;
            progress = true;
            skippedCount += skippedInSegment;
            repair.ranges().forEach(reasons::remove);
            LOG.atLevel(skippedInSegment > 0 ? Level.WARN : Level.INFO)
                    .addKeyValue("partition", partition.id())
                    .addKeyValue("segment", repair.source().baseOffset())
                    .addKeyValue("skippedOffsets", skippedInSegment)
                    .addKeyValue("rangesLeft", repair.left().size())
                    .log("segment repaired");
        } catch (IOException failure) {
            logFailure(partition, failure);
        }
        return null;
    }

    private @Nullable Void conclude() {
        LogView log = partition.view().log();
        List<DamagedRange> lost = new ArrayList<>();
        for (DamagedRange range : log.damage()) {
            // The verdict stands while a source is away, or writes would stop whenever one restarts.
            if (log.awaitsRepair(range)) {
                if (reasons.get(range) != RangeSearch.Reason.NO_COPY) continue;
                LOG.atError()
                        .addKeyValue("partition", partition.id())
                        .addKeyValue("fromOffset", range.fromOffset())
                        .addKeyValue("toOffset", range.toOffset())
                        .log(
                                "damaged records have no intact copy; reading them fails until they are restored or skipped");
            }
            lost.add(range);
        }
        partition.onTried(lost, deletedOffset);
        return null;
    }

    private void escalate() {
        if (reasons.containsValue(RangeSearch.Reason.OLD_RELEASE))
            context.registry().lost().copyAgain(partition.readOnly());
        else if (reasons.containsValue(RangeSearch.Reason.UNCOMMITTED)
                && partition.view().leading()) context.registry().lost().resign(partition.readOnly());
    }

    static void logFailure(ReplicaRepair partition, Throwable failure) {
        // Health reports a repair that waits for room.
        boolean isWaiting = failure instanceof DiskFull || failure.getCause() instanceof DiskFull;
        LOG.atLevel(isWaiting ? Level.DEBUG : Level.WARN)
                .addKeyValue("partition", partition.id())
                .setCause(failure)
                .log("a repair failed; it is retried");
    }

    /// These events block on the disk, so they start from a thread that may.
    private <T extends @Nullable Object> CompletableFuture<T> onLane(Supplier<T> event) {
        CompletableFuture<T> result = new CompletableFuture<>();
        context.diskReaders()
                .execute(() -> partition.lane().execute(() -> {
                    try {
                        result.complete(event.get());
                    } catch (LogFailure failure) {
                        result.completeExceptionally(failure);
                    }
                }));
        return result;
    }
}
