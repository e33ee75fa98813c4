package io.chronik.simulator.oracle;

import io.chronik.log.batch.MirroredProducerIds;
import io.chronik.log.producer.ActiveProducer;
import io.chronik.log.read.LogView;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Feature;
import io.chronik.simulator.Milestone;
import io.chronik.simulator.Replica;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Compares what a replica at rest knows beyond its records with the committed history, however it was copied. T6 and
/// K2 compare its aborted transactions, and W3 its purge mark.
///
/// - W1: it knows the leader epoch of every offset, also where compaction has left no batch. Before its first
///   batch it may know none, because only a checkpoint has those. Nor need it know those of deleted records
///   that are back because a bad machine has lost its log start offset.
/// - W2: it knows the epoch and the last sequence number of each producer, and no open transaction.
record WholeReplica(Cluster cluster, Replica replica, CommittedLog committed) {
    void check(List<Batch> stored) {
        LogView log = replica.partition().view().log();

        checkEpochs(log, stored.stream().map(Batch::baseOffset).collect(Collectors.toSet()));
        // Producers expire as the days go by, on each replica at its own time.
        if (!cluster.has(Feature.CALENDAR)) checkProducers(log);
    }

    private void checkEpochs(LogView log, Set<Long> storedOffsets) {
        long firstOffset = storedOffsets.stream().min(Long::compare).orElse(log.endOffset());
        if (cluster.badMachine().mayLoseData(replica.node().id()))
            firstOffset = Math.max(firstOffset, cluster.oracle().startOffset(replica.partitionIndex()));
        int lastEpoch = -1;
        for (Batch batch : committed.all()) {
            if (batch.endOffset() <= log.startOffset()) continue;
            for (long offset : List.of(Math.max(batch.baseOffset(), log.startOffset()), batch.endOffset() - 1))
                Oracle.check(
                        log.epochAt(offset).orElse(offset < firstOffset ? batch.epoch() : -1) == batch.epoch(),
                        "W1: offset %d is of epoch %d, and %s has %s",
                        offset,
                        batch.epoch(),
                        replica,
                        log.epochs());
            if (batch.epoch() > lastEpoch && !storedOffsets.contains(batch.baseOffset()))
                cluster.reached().add(Milestone.EPOCH_BEGINS_IN_GAP);
            lastEpoch = batch.epoch();
        }
    }

    /// As in Kafka, a replica need not know a producer whose batches some replica has deleted.
    private void checkProducers(LogView log) {
        Map<Long, Batch> last = new TreeMap<>();
        long startOffset = cluster.oracle().startOffset(replica.partitionIndex());
        // The survivor may be an unfinished copy, which lacks the later batches for which its source has compacted.
        if (cluster.has(Feature.RECOVERY))
            startOffset = Math.max(startOffset, cluster.oracle().compactedOffset(replica.partitionIndex()));
        for (Batch batch : committed.all()) {
            if (batch.baseOffset() >= startOffset
                    && batch.producerId() >= 0
                    && !MirroredProducerIds.contains(batch.producerId())) last.put(batch.producerId(), batch);
        }
        for (ActiveProducer known : log.producers()) {
            Batch batch = last.remove(known.producerId());
            if (batch == null) continue;
            boolean hasSequence = batch.kind() != Batch.Kind.PLAIN
                    || batch.sequence() < 0
                    || known.lastSequence() == batch.sequence() + batch.endOffset() - batch.baseOffset() - 1;
            boolean hasState = (known.transactionStart() >= 0) == (batch.kind() == Batch.Kind.IN_TRANSACTION);
            Oracle.check(
                    known.producerEpoch() == batch.producerEpoch() && hasSequence && hasState,
                    "W2: %s has %s after %s",
                    replica,
                    known,
                    batch);
        }
        Oracle.check(last.isEmpty(), "W2: %s does not know the producers of %s", replica, last.values());
    }
}
