package io.chronik.queues.partition;

import io.chronik.base.Invariant;
import io.chronik.queues.partition.DeadLetterRange.Cause;
import io.chronik.queues.partition.Run.State;
import io.chronik.queues.partition.Totals.Outcome;
import io.chronik.queues.partition.keys.KeyQueues;
import io.chronik.queues.partition.scan.DueTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Predicate;

/// The transitions of a record. Each takes a run that is not in the table, and puts it back unless it is finished.
///
/// ```text
///            due           its key is free        fetch                accept, gap
///  DELAYED ------> BLOCKED ---------------> READY -----> ACQUIRED -----------------------> finished
///                                             ^            |  |                               ^
///                                             |  release,  |  | reject,                       | dead letter
///                                BACKING_OFF -+  expiry    |  | last attempt                  | is durable
///                                     ^--------------------+  +--------------> ARCHIVING -----+
/// ```
///
/// Two things wait until a transition is stored, because a failover must not undo it afterwards: the next record of a
/// key, and the copy to the dead-letter topic.
final class RecordLifecycle {
    private final RunTable table;
    private final KeyQueues keys;
    private final Journal journal;
    private final Totals totals;
    private final long jitterSeed;
    private final Queue<FinishedKey> finishedKeys = new ArrayDeque<>();
    private final Queue<PendingLetters> pendingLetters = new ArrayDeque<>();
    private QueueSettings settings;

    /// The ticket of the last record that was finished without its key being known.
    private long unknownKeyTicket;

    private record FinishedKey(long ticket, long keyHash, long offset) {}

    private record PendingLetters(long ticket, DeadLetterRange range) {}

    RecordLifecycle(
            RunTable table, KeyQueues keys, Journal journal, Totals totals, QueueSettings settings, long jitterSeed) {
        this.table = table;
        this.keys = keys;
        this.journal = journal;
        this.totals = totals;
        this.settings = settings;
        this.jitterSeed = jitterSeed;
    }

    QueueSettings settings() {
        return settings;
    }

    /// Ends or shortens the waits that the new settings no longer call for.
    void configure(QueueSettings changed, long nowMs) {
        if (changed.keyOrder() && !settings.keyOrder() && !journal.isIdle()) awaitUnknownKey();
        settings = changed;
        if (!settings.deadLetters()) pendingLetters.clear();
        for (Run run : table.removeAll(RedrivenJobs.BASE, Long.MAX_VALUE)) {
            switch (run.state()) {
                case BACKING_OFF ->
                    table.add(run.in(run.state(), Math.min(run.deadlineMs(), backoffEndMs(run, nowMs))));
                case DELAYED -> keepIf(settings.delay().enabled(), run);
                case ARCHIVING -> keepIf(settings.deadLetters(), run);
                case READY, BLOCKED, ACQUIRED -> table.add(run);
            }
        }
    }

    /// A record enters the window with a result of [DueTime]. Without a dead-letter topic, one with an invalid due
    /// time is delivered at once.
    void enter(Run run, long dueMs, long nowMs) {
        boolean invalid = dueMs < DueTime.NONE;
        if (invalid) totals.onInvalidDueTime(run.firstOffset());
        if (invalid && settings.deadLetters()) giveUp(run, Cause.INVALID_DUE_TIME);
        else if (dueMs > nowMs) holdUntil(run, State.DELAYED, dueMs);
        else makeAvailable(run);
    }

    /// The record waits for its time, and is reported.
    void onDoubtfulDueTime(long offset) {
        totals.onInvalidDueTime(offset);
    }

    void makeAvailable(Run run) {
        boolean blocked = run.hasKey() && keys.head(run.keyHash()) != run.firstOffset();

        table.add(run.in(blocked ? State.BLOCKED : State.READY, 0));
    }

    /// The key of a run in the window has been read. A redriven job goes ahead of the others that are not in flight.
    void activate(long keyHash, long offset) {
        long headOffset = keys.head(keyHash);
        Run head = table.at(headOffset);
        keys.activate(keyHash, offset, headOffset != -1 && (head == null || !head.isAvailable()));
        if (keys.head(keyHash) != headOffset) reconsider(headOffset);
    }

    /// The run is no longer in flight, so the redriven jobs of its key that have arrived meanwhile go first.
    private void yieldKey(Run run) {
        if (!run.hasKey() || keys.head(run.keyHash()) != run.firstOffset()) return;
        keys.sortHead(run.keyHash());
        reconsider(keys.head(run.keyHash()));
    }

    private void reconsider(long offset) {
        Run run = table.at(offset);
        if (run == null || (run.state() != State.READY && run.state() != State.BLOCKED)) return;
        table.remove(run);
        makeAvailable(run);
    }

    /// A redriven job enters the window. The end of its back-off is not stored, only a time after its failure.
    void resume(Run run, boolean hasFailed, long sinceMs) {
        // An earlier letter of the same record may still be its key's head, and the job must not inherit that turn.
        freeKeysOf(finished -> finished.offset() == run.firstOffset());
        if (hasFailed && settings.deadLetters()) resumeArchiving(run);
        else if (run.deliveryCount() > 0 && settings.backoff().firstMs() > 0)
            table.add(run.in(State.BACKING_OFF, backoffEndMs(run, sinceMs)));
        else makeAvailable(run);
    }

    /// A redriven job leaves the window without having ended.
    void drop(Run run) {
        pendingLetters.removeIf(pending -> pending.range().firstOffset() == run.firstOffset());
        if (!run.hasKey()) return;
        keys.deactivate(run.keyHash(), run.firstOffset());
        reconsider(keys.head(run.keyHash()));
    }

    void acquire(Run run, String memberId, long nowMs) {
        check(run, run.state() == State.READY && run.inspected(), "offsets %d to %d would be delivered out of turn");
        totals.add(Outcome.DELIVERED, run.count());
        table.add(run.acquiredBy(memberId, nowMs + settings.lockDurationMs()));
    }

    void renew(Run run, long nowMs) {
        table.add(run.in(State.ACQUIRED, nowMs + settings.lockDurationMs()));
    }

    /// A delivery has failed.
    void retry(Run run, long nowMs) {
        check(run, run.state() == State.ACQUIRED, "offsets %d to %d would fail without a delivery");
        journal.requestWrite();
        if (run.deliveryCount() >= settings.deliveryCountLimit()) {
            giveUp(run, Cause.DELIVERY_LIMIT);
            return;
        }
        yieldKey(run);
        if (settings.backoff().firstMs() > 0) {
            holdUntil(run, State.BACKING_OFF, backoffEndMs(run, nowMs));
        } else {
            journal.note(run);
            makeAvailable(run);
        }
    }

    /// Takes back a delivery as if it had not happened. The stored state never counted it.
    void undoDelivery(Run run) {
        check(run, run.state() == State.ACQUIRED, "offsets %d to %d would be taken back without a delivery");
        yieldKey(run);
        makeAvailable(run.withDeliveryCount(run.deliveryCount() - 1));
    }

    void giveUp(Run run, Cause cause) {
        if (!settings.deadLetters()) {
            totals.add(Outcome.DISCARDED, run.count());
            finish(run);
            return;
        }
        journal.note(run);
        journal.requestWrite();
        archive(run, cause, journal.ticket());
    }

    /// The run was stored as archiving.
    void resumeArchiving(Run run) {
        Cause cause = Cause.REJECTED;
        if (run.deliveryCount() == 0) cause = Cause.INVALID_DUE_TIME;
        if (run.deliveryCount() >= settings.deliveryCountLimit()) cause = Cause.DELIVERY_LIMIT;
        archive(run, cause, 0);
    }

    List<DeadLetterRange> takeDeadLetters() {
        List<DeadLetterRange> ranges = new ArrayList<>();
        for (var waiting = pendingLetters.iterator(); waiting.hasNext(); ) {
            PendingLetters next = waiting.next();
            if (!journal.isDurable(next.ticket(), next.range().firstOffset() < 0)) continue;
            waiting.remove();
            ranges.add(next.range());
        }
        return ranges;
    }

    void onDeadLettered(Run run) {
        check(run, run.state() == State.ARCHIVING, "offsets %d to %d would end as dead letters without having failed");
        totals.add(Outcome.DEAD_LETTERED, run.count());
        journal.noteDeadLetters(run.count());
        noteFinished(run);
    }

    void finish(Run run) {
        check(run, run.state() != State.ARCHIVING, "offsets %d to %d would be finished without their dead letters");
        noteFinished(run);
    }

    private void noteFinished(Run run) {
        journal.noteFinished(run);
        if (settings.keyOrder() && !run.inspected() && !run.hasKey()) awaitUnknownKey();
        if (run.hasKey()) finishedKeys.add(new FinishedKey(journal.ticket(), run.keyHash(), run.firstOffset()));
    }

    /// Whether a failover could bring back a finished record whose key is not known. Any record might overtake it.
    boolean awaitsUnknownKey() {
        return !journal.isDurable(unknownKeyTicket, true);
    }

    /// Frees the keys of the records whose end has been stored.
    void freeKeys() {
        freeKeysOf(finished -> journal.isDurable(finished.ticket(), finished.offset() < 0));
    }

    private void freeKeysOf(Predicate<FinishedKey> hasEnded) {
        for (var waiting = finishedKeys.iterator(); waiting.hasNext(); ) {
            FinishedKey finished = waiting.next();
            if (!hasEnded.test(finished)) continue;
            waiting.remove();
            keys.deactivate(finished.keyHash(), finished.offset());
            reconsider(keys.head(finished.keyHash()));
        }
    }

    private void awaitUnknownKey() {
        unknownKeyTicket = journal.ticket();
        journal.requestWrite();
    }

    private void archive(Run run, Cause cause, long ticket) {
        table.add(run.in(State.ARCHIVING, 0));
        // A redriven job can be dropped without its neighbours.
        long count = run.isRedriven() ? 1 : run.count();
        for (long first = run.firstOffset(); first <= run.lastOffset(); first += count)
            pendingLetters.add(new PendingLetters(
                    ticket, new DeadLetterRange(first, first + count - 1, run.deliveryCount(), cause)));
    }

    /// Kafka's ranges have no time, so a run that waits is listed in the extension.
    private void holdUntil(Run run, State state, long deadlineMs) {
        Run waiting = run.asListed().in(state, deadlineMs);
        if (!run.listed()) journal.note(run);
        journal.note(waiting);
        table.add(waiting);
    }

    private void keepIf(boolean stillApplies, Run run) {
        if (stillApplies) table.add(run);
        else makeAvailable(run);
    }

    private long backoffEndMs(Run run, long nowMs) {
        return nowMs + settings.backoffMs(run.deliveryCount(), jitterSeed + run.firstOffset());
    }

    private static void check(Run run, boolean holds, String format) {
        Invariant.check(holds, format, run.firstOffset(), run.lastOffset());
    }
}
