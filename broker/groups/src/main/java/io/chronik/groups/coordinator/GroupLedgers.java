package io.chronik.groups.coordinator;

import io.chronik.base.MemoryPool;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.coordinator.common.runtime.CoordinatorLoader;
import org.apache.kafka.coordinator.common.runtime.CoordinatorPlayback;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.PartitionWriter;
import org.apache.kafka.coordinator.group.GroupCoordinatorRecordSerde;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.VerificationGuard;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a [GroupLedger] for each partition that is loaded, by watching what Kafka's coordinator loads and writes. Any
/// thread.
final class GroupLedgers {
    private static final Logger LOG = LoggerFactory.getLogger(GroupLedgers.class);

    private final MemoryPool pool;
    private final GroupCoordinatorRecordSerde serde = new GroupCoordinatorRecordSerde();
    private final Map<Integer, GroupLedger> loading = new ConcurrentHashMap<>();
    private final Map<Integer, GroupLedger> loaded = new ConcurrentHashMap<>();

    GroupLedgers(MemoryPool pool) {
        this.pool = pool;
    }

    MemoryPool pool() {
        return pool;
    }

    Optional<GroupLedger> of(int partition) {
        return Optional.ofNullable(loaded.get(partition));
    }

    CoordinatorLoader<CoordinatorRecord> watching(CoordinatorLoader<CoordinatorRecord> loader) {
        return new WatchedLoader(loader);
    }

    PartitionWriter watching(PartitionWriter writer) {
        return new WatchedWriter(writer);
    }

    @SuppressWarnings("try") // Closing is passed on, with whatever it throws.
    private final class WatchedLoader implements CoordinatorLoader<CoordinatorRecord> {
        private final CoordinatorLoader<CoordinatorRecord> loader;

        WatchedLoader(CoordinatorLoader<CoordinatorRecord> loader) {
            this.loader = loader;
        }

        @Override
        public CompletableFuture<LoadSummary> load(
                TopicPartition partition, CoordinatorPlayback<CoordinatorRecord> coordinator) {
            GroupLedger ledger = new GroupLedger(pool);
            loading.put(partition.partition(), ledger);
            return loader.load(partition, new WatchedPlayback(coordinator, ledger));
        }

        @Override
        public void close() throws Exception {
            loader.close();
        }
    }

    private record WatchedPlayback(CoordinatorPlayback<CoordinatorRecord> coordinator, GroupLedger ledger)
            implements CoordinatorPlayback<CoordinatorRecord> {
        @Override
        public void replay(long offset, long producerId, short producerEpoch, CoordinatorRecord record) {
            coordinator.replay(offset, producerId, producerEpoch, record);
            ledger.onBatch(producerId, producerEpoch);
            ledger.onRecord(producerId, record);
        }

        @Override
        public void replayEndTransactionMarker(long producerId, short producerEpoch, TransactionResult result) {
            coordinator.replayEndTransactionMarker(producerId, producerEpoch, result);
            ledger.onTransactionEnd(producerId, result == TransactionResult.COMMIT);
        }

        @Override
        public void updateLastWrittenOffset(long offset) {
            coordinator.updateLastWrittenOffset(offset);
        }

        @Override
        public void updateLastCommittedOffset(long offset) {
            coordinator.updateLastCommittedOffset(offset);
        }
    }

    /// The runtime listens to the high watermark of exactly those partitions that it has loaded.
    private final class WatchedWriter implements PartitionWriter {
        private final PartitionWriter writer;

        WatchedWriter(PartitionWriter writer) {
            this.writer = writer;
        }

        @Override
        public void registerListener(TopicPartition partition, Listener listener) {
            GroupLedger ledger = loading.remove(partition.partition());
            if (ledger != null) {
                ledger.open();
                loaded.put(partition.partition(), ledger);
            }
            writer.registerListener(partition, listener);
        }

        @Override
        public void deregisterListener(TopicPartition partition, Listener listener) {
            GroupLedger ledger = loaded.remove(partition.partition());
            if (ledger != null) ledger.close();
            writer.deregisterListener(partition, listener);
        }

        @Override
        public long append(
                TopicPartition partition, VerificationGuard guard, MemoryRecords records, short transactionVersion) {
            long endOffset = writer.append(partition, guard, records, transactionVersion);
            GroupLedger ledger = loaded.get(partition.partition());
            try {
                if (ledger != null) records.batches().forEach(batch -> enter(batch, ledger));
            } catch (RuntimeException e) { // The records are in the log, so the append has not failed.
                LOG.atError().addKeyValue("partition", partition).setCause(e).log("Group records were not counted");
            }
            return endOffset;
        }

        private void enter(RecordBatch batch, GroupLedger ledger) {
            ledger.onBatch(batch.producerId(), batch.producerEpoch());
            for (Record record : batch) {
                if (batch.isControlBatch()) {
                    ledger.onTransactionEnd(
                            batch.producerId(), ControlRecordType.parse(record.key()) == ControlRecordType.COMMIT);
                } else {
                    ledger.onRecord(batch.producerId(), serde.deserialize(record.key(), record.value()));
                }
            }
        }

        @Override
        public LogConfig config(TopicPartition partition) {
            return writer.config(partition);
        }

        @Override
        public CompletableFuture<VerificationGuard> maybeStartTransactionVerification(
                TopicPartition partition,
                String transactionalId,
                long producerId,
                short producerEpoch,
                int apiVersion) {
            return writer.maybeStartTransactionVerification(
                    partition, transactionalId, producerId, producerEpoch, apiVersion);
        }

        @Override
        public CompletableFuture<Void> deleteRecords(TopicPartition partition, long beforeOffset) {
            return writer.deleteRecords(partition, beforeOffset);
        }
    }
}
