package io.chronik.coordinators;

import io.chronik.coordinators.CoordinatorLog.HighWatermarkListener;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.TxnOffsetCommitRequest;
import org.apache.kafka.coordinator.common.runtime.PartitionWriter;
import org.apache.kafka.server.common.TransactionVersion;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.VerificationGuard;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Implements Kafka's `PartitionWriter` on a [CoordinatorLog]. It also learns which partitions are loaded, because
/// the runtime watches the high watermark of exactly those.
final class LogWriter implements PartitionWriter {
    private static final Logger LOG = LoggerFactory.getLogger(LogWriter.class);
    /// The runtime begins a new batch at this size. Only the records of one atomic write make a larger one.
    private static final int BATCH_BYTES = 1 << 20;

    private final CoordinatorLog log;
    private final LoadedPartitions loaded;
    private final IntConsumer onUnloaded;
    private final Map<WatchKey, HighWatermarkListener> watches = new ConcurrentHashMap<>();
    private final Map<Integer, LogConfig> configsByMaxSize = new ConcurrentHashMap<>();

    LogWriter(CoordinatorLog log, LoadedPartitions loaded, IntConsumer onUnloaded) {
        this.log = log;
        this.loaded = loaded;
        this.onUnloaded = onUnloaded;
    }

    private record WatchKey(TopicPartition partition, Listener listener) {}

    @Override
    public void registerListener(TopicPartition partition, Listener listener) {
        HighWatermarkListener watch = new RisingHighWatermark(partition, listener);
        watches.put(new WatchKey(partition, listener), watch);
        log.watch(partition, watch);
        loaded.onLoaded(partition.partition());
    }

    @Override
    public void deregisterListener(TopicPartition partition, Listener listener) {
        loaded.onUnloaded(partition.partition());
        onUnloaded.accept(partition.partition());
        HighWatermarkListener watch = watches.remove(new WatchKey(partition, listener));
        if (watch != null) log.unwatch(partition, watch);
    }

    @Override
    public LogConfig config(TopicPartition partition) {
        return configsByMaxSize.computeIfAbsent(
                Math.min(BATCH_BYTES, log.maxMessageSizeBytes(partition)),
                size -> new LogConfig(Map.of(TopicConfig.MAX_MESSAGE_BYTES_CONFIG, size)));
    }

    @Override
    public long append(
            TopicPartition partition, VerificationGuard guard, MemoryRecords records, short transactionVersion) {
        return transactionVersion == TransactionVersion.TV_UNKNOWN
                ? log.append(partition, records)
                : log.appendMarker(partition, records, transactionVersion);
    }

    /// The log itself knows what may be appended: the guard says nothing. `apiVersion` is that of TxnOffsetCommit.
    @Override
    public CompletableFuture<VerificationGuard> maybeStartTransactionVerification(
            TopicPartition partition, String transactionalId, long producerId, short producerEpoch, int apiVersion) {
        boolean adds = apiVersion > TxnOffsetCommitRequest.LAST_STABLE_VERSION_BEFORE_TRANSACTION_V2;
        return log.admit(partition, transactionalId, producerId, producerEpoch, adds)
                .thenApply(_ -> VerificationGuard.SENTINEL);
    }

    @Override
    public CompletableFuture<Void> deleteRecords(TopicPartition partition, long beforeOffset) {
        return log.deleteRecords(partition, beforeOffset);
    }

    /// Passes on only what is news: the library refuses a high watermark that goes back. It refuses all when it has
    /// been shut down, which the partition's lane, on which this runs, must not hear of.
    private static final class RisingHighWatermark implements HighWatermarkListener {
        private final TopicPartition partition;
        private final Listener listener;
        private long highWatermark;

        RisingHighWatermark(TopicPartition partition, Listener listener) {
            this.partition = partition;
            this.listener = listener;
        }

        @Override
        public synchronized void onHighWatermark(long told) {
            if (told <= highWatermark) return;
            highWatermark = told;
            try {
                listener.onHighWatermarkUpdated(partition, told);
            } catch (RuntimeException e) {
                LOG.atDebug()
                        .addKeyValue("partition", partition)
                        .setCause(e)
                        .log("Ignored a high watermark after shutdown");
            }
        }
    }
}
