package io.chronik.queues.deadletter;

import io.chronik.admin.record.BatchDecoder;
import io.chronik.admin.scan.ReadMemory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.apache.kafka.common.errors.OffsetNotAvailableException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/// The result of reading some offsets of a partition. A requested offset below `endOffset` that is not in `records`
/// has been deleted or compacted. Nothing is known about the later ones.
///
/// @param codec of the first compressed batch that has one of `records`
public record Selection(Map<Long, Record> records, long endOffset, CompressionType codec) {
    /// The selection for a read below the log start offset.
    public static Selection deletedBefore(long startOffset) {
        return new Selection(Map.of(), startOffset, CompressionType.NONE);
    }

    /// Picks `offsets` from `batches`, which were fetched at the first of them. The result covers at least that one.
    /// It waits for memory to decompress a large record. The result has up to `maxBytes` and one more record, which
    /// the caller must count for as long as it keeps them.
    ///
    /// @throws org.apache.kafka.common.errors.ApiException if the first offset cannot be read
    static Selection of(MemoryRecords batches, List<Long> offsets, int maxBytes, ReadMemory memory) {
        Picker picker = new Picker(new TreeSet<>(offsets), maxBytes);
        try (ReadMemory.Share share = memory.open()) {
            for (RecordBatch batch : batches.batches()) if (!picker.pickFrom(batch, share)) break;
        }
        long firstOffset = offsets.getFirst();
        if (picker.tooLargeOffset == firstOffset) {
            throw new RecordTooLargeException("it decompresses to more than " + BatchDecoder.MAX_RECORD_BYTES
                    + " bytes, or has too many headers. Delete it with chronik topic trim");
        }
        long endOffset = Math.min(picker.endOffset, picker.tooLargeOffset);
        if (endOffset <= firstOffset)
            throw new OffsetNotAvailableException("the leader does not serve offset " + firstOffset + " yet");
        return new Selection(picker.records, endOffset, picker.codec);
    }

    long sizeBytes() {
        return records.values().stream().mapToLong(BatchDecoder::heapBytes).sum();
    }

    private static final class Picker {
        private final NavigableSet<Long> wanted;
        private final Map<Long, Record> records = new HashMap<>();
        private CompressionType codec = CompressionType.NONE;
        private long leftBytes;
        private long endOffset;
        private long tooLargeOffset = Long.MAX_VALUE;

        Picker(NavigableSet<Long> wanted, int maxBytes) {
            this.wanted = wanted;
            this.leftBytes = maxBytes;
        }

        /// Returns whether to go on with the next batch.
        boolean pickFrom(RecordBatch batch, ReadMemory.Share share) {
            Long next = wanted.ceiling(batch.baseOffset());
            if (next != null && next <= batch.lastOffset()) {
                if (!batch.isValid() && !records.isEmpty()) return false;
                batch.ensureValid();
                if (codec == CompressionType.NONE) codec = batch.compressionType();
                if (!BatchDecoder.forEach(batch, this::pick, this::onTooLarge, share::resize)) return false;
            }
            endOffset = batch.nextOffset();
            return next != null;
        }

        private boolean pick(Record record) {
            endOffset = record.offset() + 1;
            if (wanted.contains(record.offset())) {
                records.put(record.offset(), record);
                leftBytes -= BatchDecoder.heapBytes(record);
            }
            return leftBytes > 0 && endOffset <= wanted.last();
        }

        private void onTooLarge(long offset) {
            if (wanted.contains(offset)) tooLargeOffset = Math.min(tooLargeOffset, offset);
        }
    }
}
