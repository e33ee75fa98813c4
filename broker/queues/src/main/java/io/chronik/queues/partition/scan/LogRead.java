package io.chronik.queues.partition.scan;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.segment.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;

/// The result of reading the log at `readOffset`. An offset from there up to `endOffset`, exclusive, that lies in no
/// deliverable batch has no record for the group.
///
/// @param batches ascending; the first may start before `readOffset`
public record LogRead(long readOffset, long endOffset, List<Batch> batches) {
    /// @param position of its first byte among the bytes that were read
    /// @param deliverable false for transaction markers, aborted records and empty batches
    /// @param bytes holds the batch at index `at`. The header is enough unless the share partition needs records.
    public record Batch(
            long baseOffset,
            long lastOffset,
            int position,
            int sizeBytes,
            boolean deliverable,
            ByteBuffer bytes,
            int at) {
        /// Whether compaction has removed some of its records.
        public boolean hasGaps() {
            return BatchHeader.recordCount(bytes, at) != lastOffset - baseOffset + 1;
        }
    }

    /// Describes the whole batches between the position and the limit of `records`.
    ///
    /// @param aborted the aborted transactions that overlap them; empty for `read_uncommitted`
    public static LogRead of(long readOffset, ByteBuffer records, List<AbortedTransaction> aborted) {
        Builder builder = new Builder(readOffset, aborted);
        int at = records.position();
        while (BatchHeader.isWhole(records, at)) at += builder.add(records, at);
        return builder.build();
    }

    public boolean covers(long offset) {
        return offset >= readOffset && offset < endOffset;
    }

    /// The index of the first batch that ends at or after `offset`, or the number of batches.
    public int indexOf(long offset) {
        int low = 0;
        int high = batches.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (batches.get(middle).lastOffset() < offset) low = middle + 1;
            else high = middle;
        }
        return low;
    }

    /// The first offset from `offset` on that lies in a deliverable batch, or the end offset.
    public long nextDeliverable(long offset) {
        for (int index = indexOf(offset); index < batches.size(); index++) {
            Batch batch = batches.get(index);
            if (batch.deliverable()) return Math.max(offset, batch.baseOffset());
        }
        return Math.max(offset, endOffset);
    }

    /// Follows adjacent deliverable batches from the one that holds `firstOffset` until one reaches `wantedOffset`,
    /// and returns the last offset of the last one.
    public long lastAdjacent(long firstOffset, long wantedOffset) {
        int index = indexOf(firstOffset);
        long last = batches.get(index).lastOffset();
        for (index++; last < wantedOffset && index < batches.size(); index++) {
            Batch batch = batches.get(index);
            if (!batch.deliverable() || batch.baseOffset() != last + 1) break;
            last = batch.lastOffset();
        }
        return last;
    }

    /// Collects consecutive batches, for a caller that does not have them in one buffer.
    public static final class Builder {
        private final long readOffset;
        private final List<Batch> batches = new ArrayList<>();
        private final PriorityQueue<AbortedTransaction> upcoming =
                new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset));
        private final Set<Long> abortingProducers = new HashSet<>();
        private int position;

        public Builder(long readOffset, List<AbortedTransaction> aborted) {
            this.readOffset = readOffset;
            upcoming.addAll(aborted);
        }

        /// Adds the batch whose header is at `at`, and returns its size.
        public int add(ByteBuffer bytes, int at) {
            long lastOffset = BatchHeader.lastOffset(bytes, at);
            int sizeBytes = (int) BatchHeader.sizeBytes(bytes, at);
            boolean aborted = BatchHeader.isTransactional(bytes, at) && isAborted(bytes, at, lastOffset);
            boolean deliverable =
                    !aborted && !BatchHeader.isControl(bytes, at) && BatchHeader.recordCount(bytes, at) > 0;
            long baseOffset = BatchHeader.baseOffset(bytes, at);
            batches.add(new Batch(baseOffset, lastOffset, position, sizeBytes, deliverable, bytes, at));
            position += sizeBytes;
            return sizeBytes;
        }

        public LogRead build() {
            long endOffset = batches.isEmpty() ? readOffset : batches.getLast().lastOffset() + 1;
            return new LogRead(readOffset, Math.max(readOffset, endOffset), batches);
        }

        /// A producer's marker ends its transaction.
        private boolean isAborted(ByteBuffer bytes, int at, long lastOffset) {
            while (!upcoming.isEmpty() && upcoming.element().firstOffset() <= lastOffset) {
                abortingProducers.add(upcoming.remove().producerId());
            }
            long producerId = BatchHeader.producerId(bytes, at);
            if (BatchHeader.isControl(bytes, at)) abortingProducers.remove(producerId);
            return abortingProducers.contains(producerId);
        }
    }
}
