package io.chronik.simulator.client;

import io.chronik.simulator.oracle.Batch;
import io.chronik.simulator.oracle.Oracle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// A transaction as its producer knows it, and what its partitions have shown of it since.
public final class SimulatedTransaction {
    /// What a producer has sent: a partition's batches are found again by this.
    public record Sent(SimulatedTransaction transaction, int index, int crc) {}

    private enum Fate {
        OPEN,
        COMMITTED,
        ABORTED
    }

    private final int number;
    private final String id;
    private final long producerId;
    private final short epoch;

    /// Of the group whose offsets are in it; -1 without.
    private long offset = CommittedOffset.NONE;

    private final Map<Integer, List<Sent>> sent = new TreeMap<>();
    private final Set<Integer> found = new TreeSet<>();
    private long committedMs = Long.MAX_VALUE;
    private boolean commitAsked;
    private boolean fenced;
    private Fate fate = Fate.OPEN;

    SimulatedTransaction(int number, String id, long producerId, short epoch) {
        this.number = number;
        this.id = id;
        this.producerId = producerId;
        this.epoch = epoch;
    }

    String id() {
        return id;
    }

    String name() {
        return id + "/" + number;
    }

    /// When its producer was told that it has committed, or `Long.MAX_VALUE`.
    public long committedMs() {
        return committedMs;
    }

    void onToldCommitted(long nowMs) {
        committedMs = nowMs;
    }

    /// The one for which it commits an offset.
    public String group() {
        return TransactionalId.groupOf(id);
    }

    public long offset() {
        return offset;
    }

    // ---- What its producer does ----

    /// The next batch to a partition.
    Sent send(int partition, int crc) {
        List<Sent> before = sent.computeIfAbsent(partition, _ -> new ArrayList<>());
        Sent next = new Sent(this, before.size(), crc);
        before.add(next);
        return next;
    }

    void sendOffset(long next) {
        offset = next;
    }

    /// All that was sent is acknowledged.
    void askForCommit() {
        commitAsked = true;
    }

    /// The coordinator has told its producer.
    void onEnded(boolean commits) {
        settle(commits, "its producer is told");
    }

    /// Who began in a later epoch has its answer: nothing of this one may be written any more.
    void fenceBefore(long ofProducer, short laterEpoch) {
        fenced |= producerId == ofProducer && epoch < laterEpoch;
    }

    // ---- What partitions have ----

    public void checkWrites(Batch batch, int partition) {
        Oracle.check(!fenced, "T3: %s is fenced and writes %s to partition %d", this, batch, partition);
    }

    /// A marker behind `count` of its batches.
    public void onMarker(int partition, int count, boolean commits) {
        settle(commits, "partition " + partition + " has it");
        int whole = sent.getOrDefault(partition, List.of()).size();
        Oracle.check(
                !commits || count == whole,
                "T2: %s is committed in partition %d with %d of %d batches",
                this,
                partition,
                count,
                whole);
    }

    /// A recovery from a lost majority has ended it in a partition.
    public void onRecovered(boolean commits) {
        settle(commits, "R4: the recovery decides so");
    }

    private void settle(boolean commits, String why) {
        Oracle.check(!commits || commitAsked, "T1: %s is committed, and nobody asked for that: %s", this, why);
        Fate next = commits ? Fate.COMMITTED : Fate.ABORTED;
        Oracle.check(fate == Fate.OPEN || fate == next, "T1: %s is %s now: %s", this, next, why);
        fate = next;
    }

    /// At the end, a partition that has it.
    public void onFound(int partition) {
        found.add(partition);
    }

    public void checkFound() {
        Oracle.check(
                fate != Fate.COMMITTED || found.containsAll(sent.keySet()),
                "T2: %s is lost: of partitions %s only %s have it",
                this,
                sent.keySet(),
                found);
    }

    @Override
    public String toString() {
        return name() + " (" + fate + (commitAsked ? ", commit asked)" : ")");
    }
}
