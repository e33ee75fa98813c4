package io.chronik.simulator.queues.model;

import static io.chronik.simulator.oracle.Oracle.check;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One committed record of the queue, and all that has happened to it in one generation.
final class ModelRecord {
    enum Transaction {
        /// Also a record outside of transactions.
        COMMITTED,
        OPEN,
        ABORTED
    }

    /// A promise that the leader of `leaderEpoch` has made `since` some moment. It binds that leader and all later
    /// ones, but not one that it has replaced.
    record Promise(int leaderEpoch, Moment since, String what) {
        boolean binds(Delivery delivery) {
            return delivery.leaderEpoch() > leaderEpoch
                    || (delivery.leaderEpoch() == leaderEpoch && delivery.exchange.arrived.isAfter(since));
        }

        @Override
        public String toString() {
            return what + " in epoch " + leaderEpoch + " at " + since.timeMs() + " ms";
        }
    }

    /// A confirmed release of the delivery `count`.
    record Release(Promise promise, int count, long askedMs) {}

    final ModelPartition generation;
    final int partition;
    final long offset;
    final Content content;
    final RuleHistory.Span rules;

    /// See [Verdicts#deadFetchCount].
    final int earlierDeadFetchCount;

    final List<Delivery> deliveries = new ArrayList<>();

    /// Each says that the record is never delivered again.
    final List<Promise> finishes = new ArrayList<>();

    /// They say the same, unless the group loses its dead-letter topic before the copy is written.
    final List<Promise> rejections = new ArrayList<>();

    Transaction transaction;

    @Nullable
    Release release;

    /// By a consumer that may have held it.
    boolean accepted;

    boolean rejected;
    boolean deadLettered;
    boolean storedAsFinished;

    /// A weaker form of `storedAsFinished`: a durable state has had it outside the window.
    boolean storedOutsideWindow;

    private boolean takenForCommitted;
    private boolean takenForAborted;

    ModelRecord(
            ModelPartition generation,
            long offset,
            Content content,
            Transaction transaction,
            RuleHistory.Span rules,
            int earlierDeadFetchCount) {
        this.generation = generation;
        this.partition = generation.index;
        this.offset = offset;
        this.content = content;
        this.transaction = transaction;
        this.rules = rules;
        this.earlierDeadFetchCount = earlierDeadFetchCount;
    }

    boolean isBetween(long firstOffset, long lastOffset) {
        return offset >= firstOffset && offset <= lastOffset;
    }

    /// Whether it was taken for aborted, and no consumer has seen it.
    boolean isOnlySkipped() {
        return takenForAborted && deliveries.isEmpty();
    }

    /// A leader can know the outcome of a transaction from a marker that is not committed yet.
    void takeFor(Transaction outcome) {
        takenForCommitted |= outcome == Transaction.COMMITTED;
        takenForAborted |= outcome == Transaction.ABORTED;
        decide(transaction);
    }

    void decide(Transaction outcome) {
        transaction = outcome;
        check(!takenForCommitted || outcome != Transaction.ABORTED, "Q6: %s is aborted, and was delivered", this);
        check(!takenForAborted || outcome != Transaction.COMMITTED, "Q1: %s is committed, and was skipped", this);
    }

    /// The deliveries that have used an attempt, as far as responses have shown them.
    int attempts() {
        int attempts = 0;
        for (Delivery delivery : deliveries) if (!delivery.free) attempts = Math.max(attempts, delivery.count);
        return attempts;
    }

    /// The last delivery to the sender of `exchange` by the same process, unless another one certainly followed it.
    @Nullable
    Delivery heldBySenderOf(Exchange exchange) {
        Delivery held = null;
        for (Delivery delivery : deliveries) {
            if (!delivery.exchange.node.equals(exchange.node) || !exchange.arrived.isAfter(delivery.sent)) continue;
            if (delivery.exchange.member().equals(exchange.member())) held = delivery;
            else if (held != null && delivery.certainlyFollows(held)) held = null;
        }
        return held;
    }

    @Override
    public String toString() {
        return "offset " + offset + " of partition " + partition + " (" + content + ", " + deliveries + ")";
    }
}
