package io.chronik.admin.record;

import java.util.List;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.MemoryRecords;

/// A partition to read batches from.
public interface PartitionSource {
    int partition();

    /// Reads whole batches, starting with the one that contains `offset` or the next one. Returns at least one
    /// batch even if it exceeds `maxBytes`, and none at the end of the log.
    Chunk read(long offset, int maxBytes);

    /// `batches` are on the heap. Readers must skip the `aborted` transactions, and the deleted records below
    /// `startOffset`.
    record Chunk(MemoryRecords batches, List<AbortedTransaction> aborted, long startOffset) {}
}
