package io.chronik.admin.record;

import java.util.List;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.MemoryRecords;

/// One partition, to read from.
public interface PartitionSource {
    int partition();

    /// Whole batches from the one with `offset`, or the next that exists: at least one, whatever `maxBytes` says, and
    /// none at the end.
    Chunk read(long offset, int maxBytes);

    /// `batches` are on the heap. Those of the `aborted` transactions are not to be shown, nor records below
    /// `startOffset`, which are deleted.
    record Chunk(MemoryRecords batches, List<AbortedTransaction> aborted, long startOffset) {}
}
