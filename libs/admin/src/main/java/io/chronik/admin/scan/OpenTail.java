package io.chronik.admin.scan;

import io.chronik.admin.record.PartitionSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// The offsets of a partition between its last stable offset and its high watermark, as they were at a [Cut]. A
/// transaction counts there only if its commit marker is below that high watermark, so an open one holds back no
/// records of others. Thread-safe.
final class OpenTail {
    /// @param lastOffset that of its abort marker, or the highest long if it is open
    private record Hidden(long producerId, long firstOffset, long lastOffset) {}

    final PartitionRange range;

    /// Guarded by this object's monitor.
    private @Nullable List<Hidden> hidden;

    OpenTail(PartitionRange range) {
        this.range = range;
    }

    /// Makes what `read_uncommitted` has fetched at `offset` look like a `read_committed` response.
    ///
    /// @param fetch reads uncommitted batches from an offset on. It is called only if there are transactions.
    PartitionSource.Chunk committed(PartitionSource.Chunk chunk, long offset, LongFunction<MemoryRecords> fetch) {
        boolean hasTransactions = false;
        for (RecordBatch batch : chunk.batches().batches()) hasTransactions |= batch.isTransactional();
        if (!hasTransactions) return chunk;
        List<AbortedTransaction> aborted = hidden(chunk.startOffset(), fetch).stream()
                .filter(transaction -> transaction.lastOffset >= offset)
                .map(transaction -> new AbortedTransaction()
                        .setProducerId(transaction.producerId)
                        .setFirstOffset(transaction.firstOffset))
                .toList();
        return new PartitionSource.Chunk(chunk.batches(), aborted, chunk.startOffset());
    }

    private synchronized List<Hidden> hidden(long logStartOffset, LongFunction<MemoryRecords> fetch) {
        if (hidden != null) return hidden;
        List<Hidden> found = new ArrayList<>();
        Map<Long, Long> firstOffsets = new HashMap<>();
        for (long offset = Math.max(range.start(), logStartOffset); offset < range.end(); ) {
            for (RecordBatch batch : fetch.apply(offset).batches()) {
                offset = batch.nextOffset();
                if (batch.baseOffset() >= range.end()) break;
                batch.ensureValid();
                if (batch.isControlBatch()) {
                    Long first = firstOffsets.remove(batch.producerId());
                    if (first != null && !commits(batch))
                        found.add(new Hidden(batch.producerId(), first, batch.lastOffset()));
                } else if (batch.isTransactional()) {
                    firstOffsets.putIfAbsent(batch.producerId(), batch.baseOffset());
                }
            }
        }
        firstOffsets.forEach((producerId, first) -> found.add(new Hidden(producerId, first, Long.MAX_VALUE)));
        hidden = found;
        return found;
    }

    private static boolean commits(RecordBatch marker) {
        for (var record : marker) {
            if (ControlRecordType.parse(record.key()) == ControlRecordType.COMMIT) return true;
        }
        return false;
    }
}
