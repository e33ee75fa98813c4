package io.chronik.simulator.oracle;

import io.chronik.log.batch.MirroredProducerIds;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.LogDamaged;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Replica;
import io.chronik.simulator.client.SimulatedTransaction;
import io.chronik.simulator.environment.SeededRandom;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.transaction.TransactionCoordinatorRecordSerde;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogKey;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue;
import org.jspecify.annotations.Nullable;

/// Compares the transactions in partitions, and what consumers see of them, with what producers have sent and been
/// told. The [Oracle] tells it what leaders have committed.
///
/// - T1: a transaction has the same outcome in all partitions, and it is the outcome that its producer was told.
/// - T2: a committed transaction is complete, in order and present once. A producer's transactions do not overlap.
/// - T3: a fenced producer writes nothing once its successor has its response.
/// - T4: every record in a partition was sent to that partition.
/// - T5: `read_committed` consumers cannot read beyond the first undecided record, and on the current leader that
///   point never moves back.
/// - T6: they see exactly the committed records, from any starting offset and on every replica that serves reads.
/// - T7: the coordinator decides the outcome before any partition gets a marker, knows every partition that is
///   written to, and completes a transaction only when all have its marker.
/// - T8: once the faults stop, every transaction ends.
final class TransactionOracle {
    private static final byte PREPARE_COMMIT = 2;
    private static final byte PREPARE_ABORT = 3;
    private static final TransactionCoordinatorRecordSerde SERDE = new TransactionCoordinatorRecordSerde();

    private static final int READS_AT_END = 5;

    private final Cluster cluster;
    private final SeededRandom chance;
    private final Map<Integer, OfPartition> partitions = new TreeMap<>();

    /// By transactional id: the newest that is committed.
    private final Map<String, TransactionLogValue> states = new TreeMap<>();

    /// By producer id.
    private final Map<Long, TransactionLogValue> byProducer = new HashMap<>();

    private final Set<Decided> decided = new HashSet<>();

    private record Decided(long producerId, short epoch, boolean commits) {}

    private static final class OfPartition {
        final TransactionsOfPartition transactions = new TransactionsOfPartition();

        /// Told by who served the latest.
        long toldEnd;

        int latestEpoch;

        /// By node and process.
        final Map<String, Seen> replicas = new TreeMap<>();
    }

    /// A replica when it was last looked at.
    private static final class Seen {
        /// How far readers were let.
        long stableEnd = -1;

        long logEnd = -1;

        /// Up to here its log was there when the process opened or cut it. It then counts a marker that is there,
        /// committed or not, as Kafka does: what it says is decided.
        long inheritedEnd;

        /// A restored topic's log is opened again by the same process.
        @Nullable
        Partition opened;

        void onLog(Partition partition, LogView log) {
            if (!partition.equals(opened) || log.endOffset() < logEnd) inheritedEnd = log.endOffset();
            opened = partition;
            logEnd = log.endOffset();
        }
    }

    TransactionOracle(Cluster cluster, SeededRandom chance) {
        this.cluster = cluster;
        this.chance = chance;
    }

    private OfPartition of(int partition) {
        return partitions.computeIfAbsent(partition, _ -> new OfPartition());
    }

    // ---- What leaders have committed ----

    void onCommitted(int index, Batch batch, MemoryRecords records) {
        if (cluster.topics().isState(index)) {
            for (RecordBatch each : records.batches()) each.forEach(this::onState);
            return;
        }
        if (MirroredProducerIds.contains(batch.producerId())) return; // L2 judges those.
        switch (batch.kind()) {
            case PLAIN -> {}
            case IN_TRANSACTION -> onWritten(index, batch);
            case COMMIT, ABORT -> onMarker(index, batch);
        }
    }

    private void onWritten(int index, Batch batch) {
        TransactionLogValue state = byProducer.get(batch.producerId());
        // A deletion can leave records that are committed only after the restore, when their transaction is over.
        boolean interrupted = hasMissedMarker(index, batch.producerId());
        Oracle.check(
                interrupted || (state != null && isIn(state, index)),
                "T7: partition %d has %s, and the coordinator does not know: %s",
                index,
                batch,
                state);
        TransactionsOfPartition known = of(index).transactions;
        if (!cluster.topics().isData(index)) {
            var _ = known.add(batch, null);
            return;
        }
        SimulatedTransaction.Sent sent = cluster.transactions().sentAs(index, batch);
        if (!interrupted) sent.transaction().checkWrites(batch, index);
        TransactionsOfPartition.Run run = known.add(batch, sent.transaction());
        // A mirror rejects the batches before its promotion. Such a transaction must not commit, which its marker
        // shows.
        boolean isNext =
                sent.index() == run.batches.size() - 1 || cluster.topics().isMirror(index);
        Oracle.check(
                sent.transaction().equals(run.of) && isNext,
                "T2: partition %d has batch %d of %s behind %s",
                index,
                sent.index(),
                sent.transaction(),
                run);
    }

    /// Whether the metadata has the outcome of a transaction of this producer, in place of a marker.
    private boolean hasMissedMarker(int index, long producerId) {
        return cluster.image().trash().deletionsOf(cluster.topics().id(index).topicId()).stream()
                .anyMatch(deletion -> deletion.outcomes().containsKey(producerId));
    }

    private boolean isIn(TransactionLogValue state, int index) {
        return state.transactionPartitions() != null
                && state.transactionPartitions().stream()
                        .anyMatch(topic -> topic.topic().equals(cluster.topics().name(index))
                                && topic.partitionIds()
                                        .contains(cluster.topics().number(index)));
    }

    private void onMarker(int index, Batch marker) {
        boolean commits = marker.kind() == Batch.Kind.COMMIT;
        Oracle.check(
                decided.contains(new Decided(marker.producerId(), marker.producerEpoch(), commits)),
                "T7: partition %d has %s, and that is not decided",
                index,
                marker);
        TransactionsOfPartition.Run run = of(index).transactions.end(marker);
        if (run != null && run.of != null) run.of.onMarker(index, run.batches.size(), commits);
    }

    private void onState(Record record) {
        CoordinatorRecord read = SERDE.deserialize(record.key(), record.value());
        String id = ((TransactionLogKey) read.key()).transactionalId();
        if (read.value() == null) return;
        TransactionLogValue state = (TransactionLogValue) read.value().message();
        TransactionLogValue before = states.put(id, state);
        byProducer.put(state.producerId(), state);
        byte status = state.transactionStatus();
        if (status == PREPARE_COMMIT || status == PREPARE_ABORT) {
            decided.add(new Decided(state.producerId(), state.producerEpoch(), status == PREPARE_COMMIT));
        } else if (before != null && isEnding(before)) {
            partitions.forEach((index, partition) -> Oracle.check(
                    !partition.transactions.isOpen(before.producerId()) || hasMissedMarker(index, before.producerId()),
                    "T7: %s has ended, and partition %d does not know: %s",
                    id,
                    index,
                    partition.transactions.open()));
        }
    }

    private static boolean isEnding(TransactionLogValue state) {
        return state.transactionStatus() == PREPARE_COMMIT || state.transactionStatus() == PREPARE_ABORT;
    }

    // ---- What readers are shown ----

    /// After each event; what is below the high watermark of `view` is known.
    void afterEvent(Replica replica, PartitionView view) {
        if (cluster.topics().isState(replica.partitionIndex())) return;
        OfPartition partition = of(replica.partitionIndex());
        Seen seen =
                partition.replicas.computeIfAbsent(replica.node().id() + "/" + replica.incarnation(), _ -> new Seen());
        seen.onLog(replica.partition(), view.log());
        long end = view.lastStableOffset();
        long before = seen.stableEnd;
        if (end == before || !serves(replica, view)) return;
        seen.stableEnd = end;
        checkStableEnd(replica, partition, seen, view);
        if (end > before)
            checkReading(
                    replica, partition, view.log(), Math.max(before, view.log().startOffset()), end);
        if (chance.percent(5)) checkReading(replica, partition, view.log(), anyOffset(view.log(), end), end);
    }

    private void checkStableEnd(Replica replica, OfPartition partition, Seen seen, PartitionView view) {
        long end = view.lastStableOffset();
        LogView log = view.log();
        // After a restart or in a copy, the high watermark can be below the marker of a compacted transaction.
        long from = Math.max(log.startOffset(), cluster.oracle().compactedOffset(replica.partitionIndex()));
        long allowed = partition.transactions.stableEnd(from, view.highWatermark(), Set.of());
        if (end > allowed && view.highWatermark() < seen.inheritedEnd) {
            Set<Long> endedHere = new HashSet<>();
            for (Batch batch : Oracle.read(log, view.highWatermark(), Math.min(seen.inheritedEnd, log.endOffset()))) {
                if (batch.endsTransaction()) endedHere.add(batch.producerId());
            }
            if (log.damaged()) return; // The markers that it knows cannot be read back now.
            allowed = partition.transactions.stableEnd(from, view.highWatermark(), endedHere);
        }
        Oracle.check(
                end <= allowed,
                "T5: %s lets readers up to %d, where %d is undecided; high watermark %d",
                replica,
                end,
                allowed,
                view.highWatermark());
        // A leader that another one has followed does not count.
        if (!view.servesLatest() || view.leaderEpoch() < partition.latestEpoch) return;
        // As in Kafka, an open transaction whose first records have expired stops readers at the log start, but only
        // on the replicas that had those records.
        if (end == log.startOffset() && partition.transactions.stableEnd(0, view.highWatermark(), Set.of()) < end)
            return;
        Oracle.check(
                end >= partition.toldEnd, "T5: %s lets readers up to %d after %d", replica, end, partition.toldEnd);
        // Where a log only begins, nobody is shown anything, and another replica's may begin earlier.
        if (end > log.startOffset()) partition.toldEnd = end;
        partition.latestEpoch = view.leaderEpoch();
    }

    /// As `ReadReplicas` has it.
    private static boolean serves(Replica replica, PartitionView view) {
        return view.leading()
                || (view.role() == PartitionView.Role.FOLLOWING
                        && view.assignment().isr().contains(replica.node().id()));
    }

    private long anyOffset(LogView log, long end) {
        return end <= log.startOffset() ? end : chance.between(log.startOffset(), end - 1);
    }

    /// By the rule of consumers.
    private void checkReading(Replica replica, OfPartition partition, LogView log, long fromOffset, long to) {
        // `CompactedRecords` checks what is below.
        long from = Math.max(fromOffset, cluster.oracle().compactedOffset(replica.partitionIndex()));
        if (from >= to) return;
        CommittedReader reader;
        try {
            reader = new CommittedReader(log, from, to);
        } catch (LogDamaged consumersWait) {
            return;
        }
        for (Batch batch : Oracle.read(log, from, to)) {
            if (log.damage().stream()
                    .anyMatch(range -> range.toOffset() > from && range.fromOffset() < batch.baseOffset())) return;
            boolean shown = reader.accepts(batch);
            if (batch.kind() != Batch.Kind.IN_TRANSACTION || MirroredProducerIds.contains(batch.producerId())) continue;
            Oracle.check(
                    partition.transactions.allows(batch, shown),
                    "T6: %s shows %s to who reads from %d to %d: %s",
                    replica,
                    batch,
                    from,
                    to,
                    shown);
        }
    }

    long neededFrom(int index) {
        return of(index).transactions.stableEnd(0, Long.MAX_VALUE, Set.of());
    }

    // ---- After quiet ----

    Optional<String> anyOpen() {
        return states.values().stream()
                .filter(state -> state.transactionStatus() != 0 && state.transactionStatus() <= PREPARE_ABORT)
                .findFirst()
                .map(state -> "T8: a transaction goes on: " + state);
    }

    void atEnd() {
        partitions.forEach((index, partition) -> {
            Oracle.check(
                    partition.transactions.open().isEmpty(),
                    "T8: partition %d waits for %s",
                    index,
                    partition.transactions.open());
            for (TransactionsOfPartition.Run run : partition.transactions.ended()) {
                if (run.of != null) run.of.onFound(index);
            }
        });
        cluster.transactions().all().forEach(SimulatedTransaction::checkFound);
    }

    /// In peace they may read all, and anywhere.
    void atEnd(Replica replica, PartitionView view) {
        Oracle.check(
                view.lastStableOffset() == view.highWatermark(),
                "T8: %s lets readers up to %d of %d",
                replica,
                view.lastStableOffset(),
                view.highWatermark());
        if (cluster.topics().isState(replica.partitionIndex())) return;
        LogView log = view.log();
        checkReading(replica, of(replica.partitionIndex()), log, log.startOffset(), log.endOffset());
        for (int i = 0; i < READS_AT_END; i++) {
            checkReading(replica, of(replica.partitionIndex()), log, anyOffset(log, log.endOffset()), log.endOffset());
        }
    }
}
