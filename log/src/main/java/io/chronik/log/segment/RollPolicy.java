package io.chronik.log.segment;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.config.LogSettings;
import java.nio.ByteBuffer;

/// When the last segment takes no more batches: its size, its age, its index, or offsets that it cannot express.
public final class RollPolicy {
    private RollPolicy() {}

    /// Before these whole batches, which have their offsets.
    public static boolean rollsBefore(Segment segment, LogSettings settings, ByteBuffer batches, long nowMs) {
        int last = BatchHeader.lastBatch(batches);
        boolean tooFar = BatchHeader.lastOffset(batches, last) - segment.baseOffset() > Integer.MAX_VALUE;
        if (tooFar || segment.isEmpty()) return tooFar;
        return segment.sizeBytes() > settings.segment().bytes() - batches.remaining()
                || hasFullIndex(segment, settings)
                || isOld(
                        segment, settings, segment.bornByTimestamp() ? BatchHeader.maxTimestamp(batches, last) : nowMs);
    }

    /// Without an append: by the clock alone.
    public static boolean rollsByAge(Segment segment, LogSettings settings, long nowMs) {
        return !segment.isEmpty() && isOld(segment, settings, nowMs);
    }

    private static boolean isOld(Segment segment, LogSettings settings, long nowMs) {
        long jitter = settings.segment().jitterMs() <= 0
                ? 0
                : jitter(segment, settings.segment().jitterMs());
        // What must be compacted in time must be sealed in time.
        long maxAgeMs = settings.compaction().enabled()
                ? Math.min(settings.segment().ms(), settings.compaction().maxLagMs())
                : settings.segment().ms();
        return nowMs - segment.bornMs() > maxAgeMs - jitter;
    }

    /// The same for one segment each time, different between segments and partitions.
    private static long jitter(Segment segment, long maxMs) {
        int hash = 31 * segment.file().path().hashCode() + Long.hashCode(segment.baseOffset());
        return Math.floorMod(hash * 0x9E3779B97F4A7C15L, maxMs);
    }

    private static boolean hasFullIndex(Segment segment, LogSettings settings) {
        SegmentIndex index = segment.index();
        return index != null
                && (index.offsets().sizeBytes() + OffsetIndex.ENTRY_BYTES
                                > settings.segment().indexBytes()
                        || index.aborted().count() >= AbortedIndex.MAX_COUNT
                        || index.times().sizeBytes() + TimeIndex.ENTRY_BYTES
                                > settings.segment().indexBytes());
    }
}
