package io.chronik.links.mirror;

import io.chronik.log.batch.BatchHeader;
import java.nio.ByteBuffer;
import org.apache.kafka.common.record.internal.MemoryRecords;

/// The source's successful response for one partition. `records` may end inside a batch. Their buffer is changed in
/// place, and is not used after the call that delivers it. `logStartOffset` is -1 if the source does not report it.
///
/// `exhaustive` means that the whole response had no records and was not throttled, so that no limit can be the
/// reason why this partition has none.
public record SourceFetch(
        long fetchOffset, MemoryRecords records, long highWatermark, long logStartOffset, boolean exhaustive) {

    /// The end of the last batch that lacks a record from `offset` on, or follows a missing one; 0 if none does.
    public long gapsEndFrom(long offset) {
        ByteBuffer batches = SourceBatches.from(SourceBatches.complete(records.buffer()), offset);
        long gapsEnd = 0;
        long expected = offset;
        for (int at = 0; at < batches.limit(); at = SourceBatches.after(batches, at)) {
            long endOffset = BatchHeader.lastOffset(batches, at) + 1;
            long fromOffset = Math.min(expected, BatchHeader.baseOffset(batches, at));
            if (BatchHeader.recordCount(batches, at) < endOffset - fromOffset) gapsEnd = endOffset;
            expected = endOffset;
        }
        return Math.min(gapsEnd, highWatermark); // The headers are not verified yet.
    }
}
