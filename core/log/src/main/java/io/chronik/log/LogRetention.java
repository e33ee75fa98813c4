package io.chronik.log;

import io.chronik.base.Invariant;
import io.chronik.log.checkpoint.CheckpointSchedule;
import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.cleaner.ExpiredRecords;
import io.chronik.log.cleaner.LocalRetention;
import io.chronik.log.cleaner.RetentionReach;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogSettings.Durability;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.producer.ProducerStates;
import io.chronik.log.segment.Segment;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes the old segments of a log. Owned by the log's lane. The new start offset is durable before a file is
/// deleted, and a segment is deleted only after a snapshot covers its producers.
public final class LogRetention {
    private static final Logger LOG = LoggerFactory.getLogger(LogRetention.class);

    private final SegmentedLog log;
    private final LogContext context;
    private final LogSegments segments;
    private final LogExtent extent;
    private final ProducerStates producers;
    private final CheckpointSchedule checkpoints;
    private final SegmentSwaps swaps;

    LogRetention(
            SegmentedLog log,
            LogContext context,
            LogSegments segments,
            LogExtent extent,
            ProducerStates producers,
            CheckpointSchedule checkpoints,
            SegmentSwaps swaps) {
        this.log = log;
        this.context = context;
        this.segments = segments;
        this.extent = extent;
        this.producers = producers;
        this.checkpoints = checkpoints;
        this.swaps = swaps;
    }

    /// The offset below which retention permits deleting at `nowMs`, among the records from `fromOffset` up to
    /// `toOffset`, wherever the segments end. Another replica has `keptElsewhereBytes` behind them. Blocks.
    public long expiredEndOffset(long fromOffset, long toOffset, long keptElsewhereBytes, long nowMs) {
        return new ExpiredRecords(log.view().from(fromOffset), log.settings(), keptElsewhereBytes, nowMs)
                .endOffset(toOffset);
    }

    /// Whether a replica that has compacted less may exceed `retention.bytes` from `offset` on, although this one
    /// does not.
    public boolean mayBeLargerElsewhere(long offset) {
        LogSettings settings = log.settings();
        return settings.retention().enabled()
                && settings.retention().bytes() >= 0
                && settings.compaction().enabled()
                && offset < log.compaction().cleanEndOffset();
    }

    /// How far [#deleteOldSegments] would delete at most. Changes nothing.
    public RetentionReach reach(long highWatermark, long nowMs) {
        return policy().reach(segments.all(), extent.start(), log.belowUnseen(highWatermark), nowMs);
    }

    /// Like [#reach], but into the segment of a stalled `highWatermark`, if all of that has expired.
    public RetentionReach reachInto(long highWatermark, long nowMs) {
        if (log.tiering().uploaded() != null || log.belowUnseen(Long.MAX_VALUE) != Long.MAX_VALUE)
            return reach(highWatermark, nowMs);
        RetentionReach whole = reach(Long.MAX_VALUE, nowMs);
        long limitOffset = Math.max(highWatermark, extent.start());
        return new RetentionReach(
                Math.min(whole.endOffset(), limitOffset),
                Math.min(whole.bySizeOffset(), limitOffset),
                nowMs,
                whole.retentionMs());
    }

    /// Advances the start offset to `highWatermark` if [#reachInto] allows it. That frees nothing here, but lets the
    /// followers whose logs end there delete them.
    public void expireBelow(long highWatermark, long nowMs) {
        if (reachInto(highWatermark, nowMs).endOffset() >= highWatermark)
            log.advanceStart(new LogStart(highWatermark, 0));
    }

    /// Deletes the segments that exceed time or size retention or are below the start offset, but never one with
    /// records at or above `highWatermark`. Also rolls the active segment if it is too old. Returns the bytes
    /// freed.
    public long deleteOldSegments(long highWatermark, long nowMs) {
        swaps.resume();
        segments.rollWhenOld(log.settings(), nowMs);
        log.countIndex();
        log.requestCheckpoint();
        // A segment may be deleted only after a snapshot covers its producer state.
        long removable = producers.isEmpty() ? highWatermark : Math.min(highWatermark, checkpoints.recoveryPoint());
        long freed = removeOldest(
                policy().deletable(segments.all(), extent.start(), log.belowUnseen(removable), nowMs), highWatermark);
        log.storeConfirmation();
        producers.expire(nowMs - context.services().options().producerIdExpirationMs());
        if (log.settings().durability() == Durability.PAGE_CACHE) log.makeDurable();
        return freed;
    }

    private LocalRetention policy() {
        if (log.mirror().isEnabled()) return LocalRetention.NONE;
        LogSettings settings = log.settings();
        return new LocalRetention(
                settings.retention(), settings.tiering(), log.tiering().uploaded());
    }

    long removeOldest(int count, long limitOffset) {
        if (count == 0) return 0;
        List<Segment> removed = segments.all().subList(0, count);
        long endOffset = removed.getLast().nextOffset();
        Invariant.check(
                endOffset <= limitOffset,
                "retention would delete up to %d, above its limit %d",
                endOffset,
                limitOffset);
        if (count == segments.all().size()) segments.roll();
        // Otherwise the start offset moves, which writes it.
        if (endOffset <= extent.start()) log.tiering().keepProducersBelow(extent.start());
        // The start offset must be durable before a file is deleted, or recovery would report the gap as damage.
        advanceStartPast(removed);
        segments.dropOldest(count);
        log.publish();
        long freed = LogSegments.sizeOf(removed);
        log.requestCheckpoint();
        segments.deleteLater(removed);
        LOG.atInfo()
                .addKeyValue("partition", log.id())
                .addKeyValue("segments", count)
                .addKeyValue("bytes", freed)
                .addKeyValue("startOffset", extent.start())
                .log("old segments deleted");
        return freed;
    }

    private void advanceStartPast(List<Segment> removed) {
        LogStart unconfirmed = new LogStart(removed.getLast().nextOffset(), 0);
        try {
            log.advanceStart(unconfirmed);
        } catch (LogFailure failure) {
            if (!failure.diskFull()) throw failure;
            // The disk is full, and only retention can free it. Deleting the indexes first makes room for the small
            // checkpoint file.
            segments.deleteIndexes(removed);
            log.advanceStart(unconfirmed);
        }
    }
}
