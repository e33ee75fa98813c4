package io.chronik.simulator.client;

import io.chronik.simulator.Cluster;
import io.chronik.simulator.Feature;
import io.chronik.simulator.Milestone;
import io.chronik.simulator.Preset;
import io.chronik.simulator.environment.SeededRandom;

/// An application with one transactional id and a series of producers. It starts a new producer when the last one
/// was fenced, and sometimes beside a live one, which then becomes a zombie. It commits increasing offsets for its
/// own group.
public final class TransactionalId {
    private final String id;
    private final Cluster cluster;
    private final SeededRandom chance;
    private final CommittedOffset committed;
    /// From then on it commits no offsets, so that a lost one is not simply overwritten.
    private final long inputEndMs;

    /// How long it may work between its last write and the end of a transaction.
    private final int maxWorkMs;

    private int pauseMs;
    private TransactionalProducer latest;
    private long offset;
    private int committedCount;
    private int committedSince;
    private boolean stopped;

    /// Nobody comes any more.
    private boolean left;

    TransactionalId(int index, Cluster cluster, SeededRandom chance) {
        this.id = "transactional-" + index;
        this.cluster = cluster;
        this.chance = chance;
        this.committed = new CommittedOffset(groupOf(id), cluster::wallMs);
        this.pauseMs = (int) chance.between(1, 60);
        this.inputEndMs = cluster.scenario().preset() == Preset.FREE && chance.percent(50)
                ? chance.between(300, 1_000)
                : Long.MAX_VALUE;
        this.maxWorkMs = cluster.has(Feature.BACKUPS) && chance.percent(75) ? (int) chance.between(200, 1_200) : 0;
        this.latest = next();
    }

    /// A fault of its own now and then.
    private TransactionalProducer next() {
        boolean raising = cluster.topics().raisesEpochs() && chance.percent(70);
        SeededRandom own = new SeededRandom(chance.random().nextLong(), id);
        return cluster.transactions()
                .newProducer(number -> new TransactionalProducer(number, this, cluster, own, raising));
    }

    static String groupOf(String id) {
        return "group-of-" + id;
    }

    String id() {
        return id;
    }

    public CommittedOffset committed() {
        return committed;
    }

    String group() {
        return committed.group();
    }

    public boolean hasGroup() {
        return cluster.topics().offsetsCount() > 0;
    }

    boolean hasInput() {
        return hasGroup() && cluster.time().nowMs() < inputEndMs;
    }

    long nextOffset() {
        // A link lowers an offset to the end of its mirror, so the offsets have to follow the input.
        if (cluster.has(Feature.STANDBY))
            offset = Math.max(offset, cluster.oracle().committedEndOffset(0) - 1);
        return committed.onChosen(++offset);
    }

    /// Of a transaction, in one partition.
    int maxBatches() {
        return maxWorkMs == 0 ? 4 : 10;
    }

    long workMs() {
        return maxWorkMs == 0 || cluster.network().isCalm() ? 0 : chance.between(0, maxWorkMs);
    }

    int pauseMs() {
        return pauseMs;
    }

    // ---- Its life ----

    public void start() {
        latest.start();
        disturb();
    }

    /// Another producer takes over; the one before goes on, or is gone with what it has open. After one whose
    /// transactions end soon by themselves there may be none.
    private void disturb() {
        cluster.time().afterMs(chance.between(100, 2_000), () -> {
            if (cluster.network().isCalm()) return;
            boolean ends = chance.percent(50);
            if (ends) latest.end();
            left = ends && latest.hurries() && latest.hasBegun();
            if (left) return;
            begin();
            disturb();
        });
    }

    private void begin() {
        latest = next();
        latest.start();
    }

    /// By an error after which it can't go on.
    void onEnded(TransactionalProducer producer) {
        if (producer != latest || left) return;
        cluster.time().afterMs(chance.between(1, 100), () -> {
            if (producer == latest && !left) begin();
        });
    }

    public void slowDown() {
        pauseMs = Math.max(pauseMs, 40);
        committedSince = committedCount;
    }

    /// In peace.
    public boolean commits() {
        return left || committedCount > committedSince;
    }

    /// What it has open it ends.
    public void stop() {
        stopped = true;
    }

    boolean isStopped() {
        return stopped;
    }

    /// Nothing of its last producer is open.
    public boolean rests() {
        return left || !latest.isInTransaction();
    }

    // ---- What it commits ----

    /// Now and then it aborts for reasons of its own.
    boolean wantsCommit() {
        return !commits() || chance.percent(70);
    }

    void onCommitAsked(SimulatedTransaction transaction) {
        if (transaction.offset() != CommittedOffset.NONE) committed.onAsked(transaction.offset());
    }

    void onCommitted(SimulatedTransaction transaction) {
        committedCount++;
        transaction.onToldCommitted(cluster.time().nowMs());
        cluster.reached().add(Milestone.TRANSACTION_COMMITTED);
        cluster.digest().add("transaction", transaction.name().hashCode(), committedCount);
        if (transaction.offset() != CommittedOffset.NONE) committed.onDecided(transaction.offset());
    }
}
