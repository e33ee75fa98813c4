package io.chronik.simulator.client;

import io.chronik.simulator.Activity;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Feature;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.oracle.Batch;
import io.chronik.simulator.oracle.Oracle;
import io.chronik.simulator.oracle.SimulationFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/// The transactional producers of a seed, and everything that they have sent.
public final class SimulatedTransactions implements Activity {
    private final Cluster cluster;
    private final List<TransactionalId> ids = new ArrayList<>();
    private final List<SimulatedTransaction> all = new ArrayList<>();
    private final Map<Place, SimulatedTransaction.Sent> sent = new HashMap<>();
    private final List<TransactionalProducer> producers = new ArrayList<>();

    /// Where a batch belongs: no other one may have the same.
    private record Place(int partition, long producerId, short epoch, int sequence) {}

    public SimulatedTransactions(Cluster cluster) {
        this.cluster = cluster;
    }

    public void add(long seed, int count) {
        for (int i = 0; i < count; i++) {
            ids.add(new TransactionalId(i, cluster, new SeededRandom(seed, "transactional id " + i)));
        }
    }

    public List<TransactionalId> ids() {
        return ids;
    }

    TransactionalProducer newProducer(IntFunction<TransactionalProducer> byNumber) {
        producers.add(byNumber.apply(producers.size()));
        return producers.getLast();
    }

    public boolean hasBatchesInFlight() {
        return producers.stream().anyMatch(TransactionalProducer::hasBatchesInFlight);
    }

    @Override
    public void start() {
        if (cluster.has(Feature.QUEUE)) ids.forEach(TransactionalId::slowDown);
        ids.forEach(TransactionalId::start);
    }

    @Override
    public void endFaults() {
        ids.forEach(TransactionalId::slowDown);
    }

    @Override
    public void awaitProgress() {
        awaitAll("P1: no transaction commits", TransactionalId::commits);
    }

    @Override
    public void stopClients() {
        ids.forEach(TransactionalId::stop);
    }

    @Override
    public void settle() {
        awaitAll("T8: a producer waits for its transaction", TransactionalId::rests);
    }

    private void awaitAll(String failure, Predicate<TransactionalId> isDone) {
        cluster.awaitThat(
                failure, () -> cluster.oracle().isUnclean(0) || ids.stream().allMatch(isDone));
    }

    // ---- What producers do ----

    SimulatedTransaction begin(String id, long producerId, short epoch) {
        SimulatedTransaction next = new SimulatedTransaction(all.size(), id, producerId, epoch);
        all.add(next);
        return next;
    }

    void onSent(int partition, SimulatedTransaction transaction, MemoryRecords records) {
        RecordBatch batch = records.batches().iterator().next();
        Place place = new Place(partition, batch.producerId(), batch.producerEpoch(), batch.baseSequence());
        SimulatedTransaction.Sent before = sent.put(place, transaction.send(partition, (int) batch.checksum()));
        Oracle.check(before == null, "a producer sends something else with the numbers of %s", before);
    }

    /// A producer that begins in `epoch` has its answer.
    void fenceBefore(long producerId, short epoch) {
        for (SimulatedTransaction each : all) each.fenceBefore(producerId, epoch);
    }

    // ---- What partitions have ----

    /// Which batch of which transaction a leader has committed.
    public SimulatedTransaction.Sent sentAs(int partition, Batch batch) {
        SimulatedTransaction.Sent known =
                sent.get(new Place(partition, batch.producerId(), batch.producerEpoch(), batch.sequence()));
        if (known == null || known.crc() != batch.crc()) {
            throw new SimulationFailure("T4: nobody has sent " + batch + " to partition " + partition);
        }
        return known;
    }

    /// Empty for a batch that a link has copied.
    public Optional<SimulatedTransaction> transactionOf(int partition, RecordBatch batch) {
        return Optional.ofNullable(
                        sent.get(new Place(partition, batch.producerId(), batch.producerEpoch(), batch.baseSequence())))
                .map(SimulatedTransaction.Sent::transaction);
    }

    /// The one that has sent this offset.
    public Optional<SimulatedTransaction> transactionOf(String group, long offset) {
        return all.reversed().stream()
                .filter(each -> each.offset() == offset && each.group().equals(group))
                .findFirst();
    }

    public List<SimulatedTransaction> all() {
        return all;
    }
}
