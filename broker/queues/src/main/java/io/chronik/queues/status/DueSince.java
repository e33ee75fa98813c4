package io.chronik.queues.status;

import io.chronik.admin.record.BatchDecoder;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.queues.partition.scan.DueTime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/// Finds since when a record has been due. Blocks on the disk.
final class DueSince {
    /// There is no record, only transaction markers or compacted offsets.
    static final long NEVER = Long.MAX_VALUE;

    private static final int READ_BYTES = 16 << 10;
    private static final int MAX_READS = 8;

    private DueSince() {}

    /// The timestamp of the first record in [offset, endOffset), or its due time if that is later. Empty if the record
    /// has no timestamp, or lies behind too many transaction markers.
    ///
    /// @param dueHeader empty if the group does not delay records
    static Optional<Long> ofFirstRecord(LogView log, long offset, long endOffset, Optional<String> dueHeader)
            throws IOException {
        long position = Math.max(offset, log.startOffset());
        for (int reads = 0; reads < MAX_READS; reads++) {
            if (position >= endOffset) return Optional.of(NEVER);
            if (!(log.tryRead(position, endOffset, READ_BYTES, true) instanceof LogSlice slice)) break;
            try (slice) {
                if (slice.sizeBytes() == 0) return Optional.of(NEVER);
                for (RecordBatch batch :
                        MemoryRecords.readableRecords(slice.copy()).batches()) {
                    Optional<Record> first = batch.isControlBatch() ? Optional.empty() : firstFrom(batch, position);
                    if (first.isPresent()) return dueSinceMs(first.get(), dueHeader);
                    position = batch.nextOffset();
                }
            }
        }
        return Optional.empty();
    }

    /// A record that is too large to decompress is passed over.
    private static Optional<Record> firstFrom(RecordBatch batch, long offset) {
        List<Record> first = new ArrayList<>(1);
        var _ = BatchDecoder.forEach(batch, record -> record.offset() < offset || !first.add(record), _ -> {});
        return first.stream().findFirst();
    }

    private static Optional<Long> dueSinceMs(Record record, Optional<String> dueHeader) {
        long dueMs = dueHeader.map(name -> DueTime.of(record.headers(), name)).orElse(DueTime.NONE);
        long sinceMs = Math.max(record.timestamp(), dueMs);
        return sinceMs < 0 ? Optional.empty() : Optional.of(sinceMs);
    }
}
