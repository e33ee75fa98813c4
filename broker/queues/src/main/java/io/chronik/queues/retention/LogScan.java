package io.chronik.queues.retention;

import io.chronik.admin.record.BatchDecoder;
import io.chronik.admin.scan.ReadMemory;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.read.OffsetOutOfRange;
import io.chronik.log.read.ReadResult;
import io.chronik.replication.ReadOnlyReplica;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/// Visits the records of a range of offsets, on the disk or in the object store. Each read is a task of its own,
/// and none waits for a download. Damaged ranges without an intact copy are skipped, because nobody can receive
/// their records. A read waits for [ReadMemory], because there are as many readers as the machine has cores.
final class LogScan {
    private static final int READ_BYTES = 1 << 20;

    private final ReadOnlyReplica partition;
    private final Executor readers;
    private final ReadMemory memory;
    private final Predicate<Record> visitor;
    private final Range range;
    private final CompletableFuture<Long> done = new CompletableFuture<>();
    private long offset;
    private long leftBytes;

    /// The scan ends after about `maxBytes`.
    ///
    /// @param dueHeaders the only headers that are read of [LargeRecords], which come last in their batch
    record Range(long fromOffset, long endOffset, long maxBytes, List<String> dueHeaders) {}

    private LogScan(
            ReadOnlyReplica partition, Range range, Executor readers, ReadMemory memory, Predicate<Record> visitor) {
        this.partition = partition;
        this.readers = readers;
        this.memory = memory;
        this.visitor = visitor;
        this.offset = range.fromOffset;
        this.range = range;
        this.leftBytes = range.maxBytes;
    }

    /// Goes on while `visitor` returns true. Completes with the offset reached, or fails if the log is unreadable.
    static CompletableFuture<Long> run(
            ReadOnlyReplica partition, Range range, Executor readers, ReadMemory memory, Predicate<Record> visitor) {
        LogScan scan = new LogScan(partition, range, readers, memory, visitor);
        scan.next();
        return scan.done;
    }

    private void next() {
        if (offset >= range.endOffset || leftBytes <= 0) done.complete(Math.min(offset, range.endOffset));
        else {
            var _ = CompletableFuture.runAsync(this::read, readers).whenComplete((_, failure) -> {
                if (failure != null) done.completeExceptionally(failure);
            });
        }
    }

    private void read() {
        LogView log = partition.view().whole();
        offset = Math.max(offset, log.startOffset());
        for (var damaged : log.damage()) {
            if (damaged.contains(offset) && !log.awaitsRepair(damaged)) offset = damaged.toOffset();
        }
        if (offset >= range.endOffset) {
            next();
            return;
        }
        switch (log.tryRead(offset, range.endOffset, READ_BYTES, true)) {
            case LogSlice slice -> {
                if (visit(slice)) next();
                else done.complete(offset);
            }
            case ReadResult.Pending pending -> {
                var _ = pending.ready().whenComplete((_, failure) -> {
                    if (failure == null) next();
                    else done.completeExceptionally(failure);
                });
            }
            case ReadResult.OutOfRange(long start, long end) -> {
                if (start <= offset) throw new OffsetOutOfRange(offset, start, end);
                offset = start;
                next();
            }
        }
    }

    private boolean visit(LogSlice slice) {
        try (ReadMemory.Share share = memory.open()) {
            long sliceBytes = slice.sizeBytes();
            share.resize(sliceBytes);
            return visit(copyOf(slice), recordBytes -> share.resize(sliceBytes + recordBytes));
        }
    }

    private MemoryRecords copyOf(LogSlice slice) {
        try (slice) {
            return MemoryRecords.readableRecords(slice.copy());
        } catch (IOException e) {
            throw LogFailure.of("read at offset " + offset, e);
        }
    }

    private boolean visit(MemoryRecords batches, IntConsumer beforeLarge) {
        long fromOffset = offset;
        leftBytes -= batches.sizeInBytes();
        Predicate<Record> inRange =
                record -> record.offset() < fromOffset || record.offset() >= range.endOffset || visitor.test(record);
        for (RecordBatch batch : batches.batches()) {
            batch.ensureValid(); // Another replica may have it intact.
            List<Long> tooLarge = new ArrayList<>();
            boolean goesOn = BatchDecoder.forEach(batch, inRange, tooLarge::add, beforeLarge);
            if (!LargeRecords.withoutValues(batch, tooLarge, range.dueHeaders).stream()
                            .allMatch(inRange)
                    || !goesOn) return false;
            offset = batch.nextOffset();
        }
        if (offset == fromOffset) offset = range.endOffset; // Compaction has left nothing up to there.
        return true;
    }
}
