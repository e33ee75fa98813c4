package io.chronik.simulator.queues.model;

import org.jspecify.annotations.Nullable;

/// One record in one ShareFetch response, whether or not its consumer receives it.
final class Delivery {
    final ModelRecord record;
    final Exchange exchange;
    final int count;
    final Moment sent;
    final @Nullable Tenure tenure;

    /// The earliest time at which the consumer can have lost its lock.
    private long heldUntilMs;

    private boolean ended;

    /// The node has closed the connection while the lock was certainly held.
    boolean free;

    Delivery(ModelRecord record, Exchange exchange, int count, Moment sent) {
        this.record = record;
        this.exchange = exchange;
        this.count = count;
        this.sent = sent;
        this.tenure = exchange.tenure(record.partition);
        this.ended = exchange.overtaken;
        this.heldUntilMs = exchange.arrived.timeMs() + (ended ? 0 : record.rules.least(GroupRules::lockMs));
    }

    /// The lowest leader epoch in which the record can have been acquired.
    int leaderEpoch() {
        return exchange.partitions.get(record.partition).leaderEpoch();
    }

    long heldUntilMs() {
        return heldUntilMs;
    }

    boolean isEnded() {
        return ended;
    }

    void end(long nowMs) {
        ended = true;
        heldUntilMs = Math.min(heldUntilMs, nowMs);
    }

    /// A renewal takes effect before its response, and shortens the lock if the group's duration has been lowered.
    void onRenewalArrived(long nowMs) {
        heldUntilMs = Math.min(heldUntilMs, nowMs + record.rules.least(GroupRules::lockMs));
    }

    void renew(long askedMs) {
        if (!ended) heldUntilMs = askedMs + record.rules.least(GroupRules::lockMs);
    }

    boolean certainlyFollows(Delivery other) {
        return exchange.arrived.isAfter(other.sent);
    }

    boolean sharesTenureWith(Delivery other) {
        return tenure != null && tenure.equals(other.tenure);
    }

    @Override
    public String toString() {
        return "delivery %d to %s by %s in epoch %d at %d ms"
                .formatted(count, exchange.member(), exchange.node, leaderEpoch(), sent.timeMs());
    }
}
