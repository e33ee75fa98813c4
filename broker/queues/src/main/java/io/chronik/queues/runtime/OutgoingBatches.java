package io.chronik.queues.runtime;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.BatchRewrite;
import io.chronik.net.response.SliceRecords;
import io.chronik.queues.partition.AcquiredRange;
import io.chronik.queues.partition.scan.LogRead;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;

/// Collects the batches that hold the records of one acquisition, and turns them into the records of a response.
/// Adjacent batches are sent as they lie in the log, without a copy. A large batch of which little was acquired is
/// rebuilt with just that, because otherwise every consumer of a few of its records would receive it whole.
final class OutgoingBatches {
    private static final int MIN_REBUILT_BYTES = 8 * 1024;

    /// Rebuilding runs on the lane, and a compressed batch has to be decompressed for it.
    private static final int MAX_REBUILT_BYTES = 1 << 20;

    /// A batch is rebuilt if at most one in so many of its records was acquired.
    private static final int SPARSE = 4;

    private record Entry(LogExcerpt excerpt, LogRead.Batch batch) {}

    private final List<Entry> entries = new ArrayList<>();
    private int sizeBytes;

    /// `batches` ascend, and may begin with the last one that was added.
    void add(LogExcerpt excerpt, List<LogRead.Batch> batches) {
        for (LogRead.Batch batch : batches) {
            if (!entries.isEmpty()
                    && batch.baseOffset() <= entries.getLast().batch.lastOffset()) continue;
            entries.add(new Entry(excerpt, batch));
            sizeBytes += batch.sizeBytes();
        }
    }

    int sizeBytes() {
        return sizeBytes;
    }

    /// The excerpts must still be open. `ranges` ascend.
    BaseRecords toRecords(List<AcquiredRange> ranges) throws IOException {
        List<ByteBuffer> pieces = new ArrayList<>();
        int range = 0;
        for (int from = 0, end; from < entries.size(); from = end) {
            Entry first = entries.get(from);
            int runBytes = 0;
            for (end = from; end < entries.size() && follows(entries.get(end), first, runBytes); end++) {
                LogRead.Batch batch = entries.get(end).batch;
                while (range < ranges.size() && ranges.get(range).lastOffset() < batch.baseOffset()) range++;
                if (isSparse(batch, ranges, range)) break;
                runBytes += batch.sizeBytes();
            }
            if (end == from) {
                ByteBuffer whole = first.excerpt.bytes(first.batch, first.batch.sizeBytes());
                pieces.add(rebuilt(whole, acquiredIn(first.batch, ranges, range)));
                end++;
            } else if (runBytes == sizeBytes && first.excerpt.hasSlice()) {
                return new SliceRecords(first.excerpt.slice(first.batch, runBytes));
            } else {
                pieces.add(first.excerpt.bytes(first.batch, runBytes));
            }
        }
        return MemoryRecords.readableRecords(joined(pieces));
    }

    @SuppressWarnings("ReferenceEquality") // Positions are comparable only within one excerpt.
    private static boolean follows(Entry entry, Entry first, int runBytes) {
        return entry.excerpt == first.excerpt && entry.batch.position() == first.batch.position() + runBytes;
    }

    /// In a compacted batch, a record's index does not follow from its offset.
    private static boolean isSparse(LogRead.Batch batch, List<AcquiredRange> ranges, int firstRange) {
        if (batch.sizeBytes() < MIN_REBUILT_BYTES || batch.sizeBytes() > MAX_REBUILT_BYTES) return false;
        long count = batch.lastOffset() - batch.baseOffset() + 1;
        return !batch.hasGaps() && acquiredIn(batch, ranges, firstRange).cardinality() <= count / SPARSE;
    }

    /// The acquired offsets of `batch`, relative to its base offset.
    private static BitSet acquiredIn(LogRead.Batch batch, List<AcquiredRange> ranges, int firstRange) {
        BitSet acquired = new BitSet();
        for (int i = firstRange; i < ranges.size() && ranges.get(i).firstOffset() <= batch.lastOffset(); i++) {
            long first = Math.max(ranges.get(i).firstOffset(), batch.baseOffset());
            long last = Math.min(ranges.get(i).lastOffset(), batch.lastOffset());
            acquired.set((int) (first - batch.baseOffset()), (int) (last - batch.baseOffset()) + 1);
        }
        return acquired;
    }

    /// A corrupt batch is sent as it is. A new CRC would hide the corruption from the consumer.
    private static ByteBuffer rebuilt(ByteBuffer batch, BitSet kept) {
        if (!BatchHeader.hasValidCrc(batch, 0)) return batch;
        try {
            ByteBuffer smaller = BatchRewrite.keeping(kept, batch, BatchHeader.baseTimestamp(batch, 0));
            BatchHeader.stamp(smaller, 0, BatchHeader.isLogAppendTime(batch, 0), BatchHeader.maxTimestamp(batch, 0));
            return smaller.remaining() < batch.remaining() ? smaller : batch;
        } catch (IOException | RuntimeException unreadable) {
            return batch;
        }
    }

    private static ByteBuffer joined(List<ByteBuffer> pieces) {
        if (pieces.size() == 1) return pieces.getFirst();
        ByteBuffer all = ByteBuffer.allocate(
                pieces.stream().mapToInt(ByteBuffer::remaining).sum());
        pieces.forEach(all::put);
        return all.flip();
    }
}
