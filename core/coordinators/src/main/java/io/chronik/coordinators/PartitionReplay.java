package io.chronik.coordinators;

import io.chronik.coordinators.CoordinatorLog.Bounds;
import io.chronik.coordinators.PartitionLoads.Load;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.coordinator.common.runtime.CoordinatorLoader;
import org.apache.kafka.coordinator.common.runtime.CoordinatorPlayback;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.Deserializer;
import org.jspecify.annotations.Nullable;

/// Loads a partition's state by replaying its log to the end, including uncommitted records. This node leads the
/// partition, so those records will either be committed or the node will lose leadership.
///
/// The state machine keeps a snapshot for every offset at which it may be read (the high watermark and later batch
/// ends), and tracks offsets along with the log. It is therefore given the exact high watermark, even if compaction
/// left no batch that ends there, and the exact log end offset, even if the last batches are gone.
///
/// An unreadable record (unknown, of a newer version, corrupt, or rejected by the state machine) is skipped.
/// Otherwise it would fail every load and keep the whole partition unavailable
/// (`docs/design/coordinators.md`). Any other failure fails the load, which [LoadedPartitions] retries.
final class PartitionReplay implements CoordinatorLoader<CoordinatorRecord> {
    /// Below the high watermark a commit now and then lets the state machine forget what it could go back to.
    private static final long COMMIT_INTERVAL_OFFSETS = 16_384;

    private final CoordinatorLog log;
    private final LoadedPartitions loaded;
    private final Deserializer<CoordinatorRecord> deserializer;
    private final int readSizeBytes;
    private final Time time;
    private final ExecutorService thread;
    private volatile boolean closed;

    /// Loads one partition at a time on `thread`, which it shuts down when it closes.
    PartitionReplay(
            CoordinatorLog log,
            LoadedPartitions loaded,
            Deserializer<CoordinatorRecord> deserializer,
            int readSizeBytes,
            Time time,
            ExecutorService thread) {
        this.log = log;
        this.loaded = loaded;
        this.deserializer = deserializer;
        this.readSizeBytes = readSizeBytes;
        this.time = time;
        this.thread = thread;
    }

    @Override
    public CompletableFuture<LoadSummary> load(
            TopicPartition partition, CoordinatorPlayback<CoordinatorRecord> coordinator) {
        CompletableFuture<LoadSummary> summary = new CompletableFuture<>();
        long queuedMs = time.milliseconds();
        @Nullable Load load = loaded.begin(partition.partition());
        try {
            thread.execute(() -> {
                try {
                    LoadSummary done = new Run(partition, coordinator).replay(queuedMs);
                    loaded.end(load, () -> summary.complete(done));
                } catch (Throwable e) {
                    loaded.fail(load, e, () -> summary.completeExceptionally(e));
                }
            });
        } catch (RejectedExecutionException e) {
            summary.completeExceptionally(e);
        }
        return summary;
    }

    @Override
    public void close() {
        closed = true;
        thread.shutdown();
    }

    /// One load of one partition.
    private final class Run {
        private final TopicPartition partition;
        private final CoordinatorPlayback<CoordinatorRecord> coordinator;
        private final SkippedRecords skipped;
        private long nextOffset;
        private long writtenOffset;
        private long committedOffset;
        private long recordCount;
        private long sizeBytes;

        Run(TopicPartition partition, CoordinatorPlayback<CoordinatorRecord> coordinator) {
            this.partition = partition;
            this.coordinator = coordinator;
            this.skipped = new SkippedRecords(partition);
        }

        LoadSummary replay(long queuedMs) {
            long startMs = time.milliseconds();
            Bounds bounds = log.bounds(partition);
            nextOffset = bounds.startOffset();
            while (nextOffset < bounds.endOffset()) {
                checkOpen();
                int read = replayRead(bounds);
                bounds = log.bounds(partition);
                if (read == 0) break;
            }
            commit(bounds.highWatermark());
            written(bounds.endOffset());
            skipped.onLoaded();
            return new LoadSummary(startMs, time.milliseconds(), startMs - queuedMs, recordCount, sizeBytes);
        }

        private void checkOpen() {
            if (closed) throw new NotLeaderOrFollowerException("the node is stopping");
        }

        private int replayRead(Bounds bounds) {
            int batchCount = 0;
            for (MutableRecordBatch batch :
                    log.read(partition, nextOffset, readSizeBytes).batches()) {
                batchCount++;
                sizeBytes += batch.sizeInBytes();
                if (batch.nextOffset() <= nextOffset) continue;
                if (batch.baseOffset() >= bounds.highWatermark()) commit(bounds.highWatermark());
                replayBatch(batch, bounds.startOffset());
                nextOffset = batch.nextOffset();
                if (nextOffset > bounds.highWatermark()) written(nextOffset);
                else if (nextOffset - committedOffset >= COMMIT_INTERVAL_OFFSETS) commit(nextOffset);
            }
            return batchCount;
        }

        /// A batch that can't be taken apart is left out from there on.
        private void replayBatch(MutableRecordBatch batch, long startOffset) {
            long offset = batch.baseOffset();
            try {
                for (Record record : batch) {
                    offset = record.offset();
                    recordCount++;
                    if (offset < startOffset) continue;
                    if (batch.isControlBatch()) replayMarker(batch, record);
                    else replayRecord(batch, record);
                }
            } catch (RuntimeException e) {
                skipped.add(offset, e);
            }
        }

        private void replayMarker(MutableRecordBatch batch, Record record) {
            switch (ControlRecordType.parse(record.key())) {
                case COMMIT ->
                    coordinator.replayEndTransactionMarker(
                            batch.producerId(), batch.producerEpoch(), TransactionResult.COMMIT);
                case ABORT ->
                    coordinator.replayEndTransactionMarker(
                            batch.producerId(), batch.producerEpoch(), TransactionResult.ABORT);
                default -> {}
            }
        }

        private void replayRecord(MutableRecordBatch batch, Record record) {
            try {
                CoordinatorRecord parsed = deserializer.deserialize(record.key(), record.value());
                coordinator.replay(record.offset(), batch.producerId(), batch.producerEpoch(), parsed);
            } catch (RuntimeException e) {
                skipped.add(record.offset(), e);
            }
        }

        private void written(long offset) {
            if (offset <= writtenOffset) return;
            coordinator.updateLastWrittenOffset(offset);
            writtenOffset = offset;
        }

        private void commit(long highWatermark) {
            if (highWatermark <= committedOffset) return;
            written(highWatermark);
            coordinator.updateLastCommittedOffset(highWatermark);
            committedOffset = highWatermark;
        }
    }
}
