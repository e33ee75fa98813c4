package io.chronik.log.batch;

import java.nio.ByteBuffer;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;

/// An empty batch that stands for offsets at which a mirror's source has no batch (`docs/design/links.md`).
/// It looks like a batch that compaction has emptied, which every consumer skips.
public final class GapBatch {
    /// The most offsets that one batch can span, and one segment too.
    public static final long MAX_OFFSETS = Integer.MAX_VALUE;

    private GapBatch() {}

    /// Spans [baseOffset, endOffset).
    public static ByteBuffer of(long baseOffset, long endOffset, int leaderEpoch) {
        ByteBuffer batch = ByteBuffer.allocate(BatchHeader.SIZE);
        DefaultRecordBatch.writeEmptyHeader(
                batch,
                RecordBatch.MAGIC_VALUE_V2,
                RecordBatch.NO_PRODUCER_ID,
                RecordBatch.NO_PRODUCER_EPOCH,
                RecordBatch.NO_SEQUENCE,
                baseOffset,
                endOffset - 1,
                leaderEpoch,
                TimestampType.CREATE_TIME,
                RecordBatch.NO_TIMESTAMP,
                false,
                false);
        return batch.rewind();
    }

    /// Whether the batch at `at` fills a gap. An abort marker that was written into a gap has no timestamp either.
    public static boolean isAt(ByteBuffer buffer, int at) {
        return BatchHeader.maxTimestamp(buffer, at) == RecordBatch.NO_TIMESTAMP
                && (BatchHeader.recordCount(buffer, at) == 0 || BatchHeader.isControl(buffer, at));
    }
}
