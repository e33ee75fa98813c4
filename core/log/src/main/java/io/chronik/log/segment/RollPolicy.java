package io.chronik.log.segment;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.config.LogSettings;
import java.nio.ByteBuffer;

/// Decides when the active segment is rolled: when it is too large or too old, its index is full, or a relative
/// offset would overflow.
public final class RollPolicy {
    private RollPolicy() {}

    /// Whether to roll before appending `batches`, which are complete and have their offsets.
    public static boolean rollsBefore(Segment segment, LogSettings settings, ByteBuffer batches, long nowMs) {
        int last = BatchHeader.lastBatch(batches);
        boolean tooFar = BatchHeader.lastOffset(batches, last) - segment.baseOffset() > Integer.MAX_VALUE;
        if (tooFar || segment.isEmpty()) return tooFar;
        return segment.sizeBytes() > settings.segment().bytes() - batches.remaining()
                || hasFullIndex(segment, settings)
                || isOld(
                        segment, settings, segment.bornByTimestamp() ? BatchHeader.maxTimestamp(batches, last) : nowMs);
    }

    /// Whether to roll by age alone, without an append.
    public static boolean rollsByAge(Segment segment, LogSettings settings, long nowMs) {
        // A first timestamp in the future must not keep a tiered segment active, and so on the disk.
        boolean agesFromCreation = settings.tiering().enabled() && segment.bornMs() > nowMs;
        return !segment.isEmpty()
                && (agesFromCreation
                        ? nowMs - segment.createdMs() > settings.segment().ms()
                        : isOld(segment, settings, nowMs));
    }

    private static boolean isOld(Segment segment, LogSettings settings, long nowMs) {
        long jitter = settings.segment().jitterMs() <= 0
                ? 0
                : jitter(segment, settings.segment().jitterMs());
        // Only sealed segments are compacted, so max.compaction.lag.ms also limits a segment's age.
        long maxAgeMs = settings.compaction().enabled()
                ? Math.min(settings.segment().ms(), settings.compaction().maxLagMs())
                : settings.segment().ms();
        return nowMs - segment.bornMs() > maxAgeMs - jitter;
    }

    /// Constant for one segment, but different between segments and partitions.
    private static long jitter(Segment segment, long maxMs) {
        int hash = 31 * segment.file().path().hashCode() + Long.hashCode(segment.baseOffset());
        return Math.floorMod(hash * 0x9E3779B97F4A7C15L, maxMs);
    }

    private static boolean hasFullIndex(Segment segment, LogSettings settings) {
        SegmentIndex index = segment.index();
        return index != null
                && (index.offsets().sizeBytes() + OffsetIndex.ENTRY_BYTES
                                > settings.segment().indexBytes()
                        || AbortedIndex.MAX_COUNT.isReachedBy(index.aborted().count())
                        || index.times().sizeBytes() + TimeIndex.ENTRY_BYTES
                                > settings.segment().indexBytes());
    }
}
