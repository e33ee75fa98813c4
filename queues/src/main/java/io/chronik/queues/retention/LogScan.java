package io.chronik.queues.retention;

import io.chronik.admin.redrive.BatchRecords;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.read.NotLoaded;
import io.chronik.log.read.ReadResult;
import java.io.IOException;
import java.util.function.Predicate;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/// Looks for the records that a [KeepRule] keeps. It reads the disk, and throws `LogFailure` if that fails. Damaged
/// ranges without an intact copy are skipped, because nobody can receive their records. Not thread-safe.
final class LogScan {
    private static final int READ_BYTES = 1 << 20;

    /// @param endOffset where the scan ended
    record Count(long records, long endOffset) {}

    private final LogView log;
    private final KeepRule rule;
    private long offset;
    private long count;

    private LogScan(LogView log, KeepRule rule) {
        this.log = log;
        this.rule = rule;
        this.offset = Math.max(log.startOffset(), rule.fromOffset());
    }

    /// The offset of the first kept record, or `endOffset` if there is none before it.
    static long firstKept(LogView log, KeepRule rule, long endOffset) {
        LogScan scan = new LogScan(log, rule);
        scan.run(endOffset, Long.MAX_VALUE, _ -> false);
        return Math.min(scan.offset, endOffset);
    }

    /// Counts the kept records before `endOffset`, in at most about `maxBytes` of the log.
    static Count count(LogView log, KeepRule rule, long endOffset, long maxBytes) {
        LogScan scan = new LogScan(log, rule);
        scan.run(endOffset, maxBytes, _ -> true);
        return new Count(scan.count, Math.min(scan.offset, endOffset));
    }

    /// Stops at a kept record for which `goesOn` is false.
    private void run(long endOffset, long maxBytes, Predicate<Record> goesOn) {
        for (long readBytes = 0; readBytes < maxBytes && skipDamage() < endOffset; ) {
            long fromOffset = offset;
            MemoryRecords batches = read(endOffset);
            readBytes += batches.sizeInBytes();
            Predicate<Record> visitor = record -> {
                if (record.offset() < fromOffset || record.offset() >= endOffset || !rule.keeps(record)) return true;
                offset = record.offset();
                count++;
                return goesOn.test(record);
            };
            for (RecordBatch batch : batches.batches()) {
                if (batch.isValid() && !BatchRecords.forEach(batch, visitor, _ -> {})) return;
                offset = batch.nextOffset();
            }
            if (offset == fromOffset) offset = endOffset; // Compaction has left nothing up to there.
        }
    }

    private long skipDamage() {
        for (var damaged : log.damage()) {
            if (damaged.contains(offset) && !log.awaitsRepair(damaged)) offset = damaged.toOffset();
        }
        return offset;
    }

    /// Moves on by itself if the offset has been deleted meanwhile.
    private MemoryRecords read(long endOffset) {
        return switch (log.tryRead(offset, endOffset, READ_BYTES, true)) {
            case LogSlice slice -> {
                try (slice) {
                    yield MemoryRecords.readableRecords(slice.copy());
                } catch (IOException e) {
                    throw LogFailure.of("read at offset " + offset, e);
                }
            }
            case ReadResult.Pending pending -> throw new NotLoaded(pending.ready());
            case ReadResult.OutOfRange(long startOffset, long _) -> {
                offset = Math.max(offset, startOffset);
                yield MemoryRecords.EMPTY;
            }
        };
    }
}
