package io.chronik.log.repair;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.DamagedRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// All that a log has of the offsets [fromOffset, toOffset): complete `batches`, of which compaction may have left
/// none. The first can begin below `fromOffset`, and the last can end above `toOffset`.
public record Patch(long fromOffset, long toOffset, ByteBuffer batches) {
    /// Up to about `maxBytes` of [fromOffset, toOffset), which `log` must contain. Throws like [LogView#read].
    public static Patch read(LogView log, long fromOffset, long toOffset, int maxBytes) throws IOException {
        try (LogSlice slice = log.read(fromOffset, toOffset, maxBytes, true)) {
            if (slice.sizeBytes() > 0) return of(fromOffset, toOffset, slice.copy());
        }
        // The next batch shows that there is none before it.
        try (LogSlice slice = log.read(fromOffset, Long.MAX_VALUE, 0, true)) {
            return of(fromOffset, toOffset, slice.copy());
        }
    }

    /// A patch that goes as far towards `limitOffset` as `batches` reach.
    public static Patch of(long fromOffset, long limitOffset, ByteBuffer batches) {
        if (!batches.hasRemaining()) return new Patch(fromOffset, fromOffset, batches);
        long endOffset = BatchHeader.lastOffset(batches, BatchHeader.lastBatch(batches)) + 1;
        return new Patch(fromOffset, Math.clamp(endOffset, fromOffset, limitOffset), batches.slice());
    }

    /// The patch with the whole of its first and last batch, as far as they are in `range`. The log start offset of a
    /// source can be inside a batch.
    Patch widenedWithin(DamagedRange range) {
        if (!batches.hasRemaining()) return this;
        long endOffset = BatchHeader.lastOffset(batches, BatchHeader.lastBatch(batches)) + 1;
        return new Patch(
                Math.clamp(BatchHeader.baseOffset(batches, 0), range.fromOffset(), fromOffset),
                Math.clamp(endOffset, toOffset, range.toOffset()),
                batches);
    }

    public boolean isEmpty() {
        return fromOffset == toOffset;
    }

    /// The end of the last offsets that have no record, or 0.
    long lastGapEndOffset() {
        long gapEndOffset = 0;
        long expectedOffset = fromOffset;
        for (ByteBuffer batch : split()) {
            long baseOffset = BatchHeader.baseOffset(batch, 0);
            long endOffset = BatchHeader.lastOffset(batch, 0) + 1;
            if (BatchHeader.recordCount(batch, 0) < endOffset - baseOffset) gapEndOffset = endOffset;
            else if (baseOffset > expectedOffset) gapEndOffset = baseOffset;
            expectedOffset = endOffset;
        }
        return Math.min(gapEndOffset, toOffset);
    }

    /// Each batch in a buffer of its own.
    public List<ByteBuffer> split() {
        List<ByteBuffer> all = new ArrayList<>();
        for (int at = 0; at < batches.limit(); at += all.getLast().limit())
            all.add(batches.slice(at, (int) BatchHeader.sizeBytes(batches, at)));
        return all;
    }
}
