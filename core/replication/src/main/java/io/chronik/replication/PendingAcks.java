package io.chronik.replication;

import io.chronik.base.Invariant;
import io.chronik.replication.append.AppendOutcome;
import io.chronik.replication.append.AppendReply;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The appends that wait for an offset to become durable or committed, in offset order. Owned by the partition's
/// lane. They form a linked list, so that an idle partition holds no memory for them.
final class PendingAcks {
    private static final class Waiting {
        final long endOffset;
        final long deadlineMs;
        final AppendOutcome.Committed outcome;
        final AppendReply reply;

        @Nullable
        Waiting next;

        Waiting(long endOffset, long deadlineMs, AppendOutcome.Committed outcome, AppendReply reply) {
            this.endOffset = endOffset;
            this.deadlineMs = deadlineMs;
            this.outcome = outcome;
            this.reply = reply;
        }
    }

    private final LongSupplier safeEndOffset;
    private @Nullable Waiting first;
    private @Nullable Waiting last;

    /// No append is acknowledged above `safeEndOffset`, whatever [#completeUpTo] is told.
    PendingAcks(LongSupplier safeEndOffset) {
        this.safeEndOffset = safeEndOffset;
    }

    /// Calls `reply` with `outcome` once [#completeUpTo] reaches `endOffset`. A duplicate can have a lower offset
    /// than the last entry. It then waits for that entry, which is late but never early.
    void add(long endOffset, long deadlineMs, AppendOutcome.Committed outcome, AppendReply reply) {
        long waitFor = last == null ? endOffset : Math.max(endOffset, last.endOffset);
        Waiting waiting = new Waiting(waitFor, deadlineMs, outcome, reply);
        if (last == null) first = waiting;
        else last.next = waiting;
        last = waiting;
    }

    void completeUpTo(long offset) {
        for (Waiting next; (next = first) != null && next.endOffset <= offset; ) {
            long safeEnd = safeEndOffset.getAsLong();
            Invariant.check(
                    next.endOffset <= safeEnd,
                    "an append would be acknowledged up to offset %d, but is safe only up to %d",
                    next.endOffset,
                    safeEnd);
            remove(null, next);
            next.reply.on(next.outcome);
        }
    }

    /// Fails the appends whose deadline has passed. Their records stay in the log.
    void expire(long nowMs, AppendOutcome outcome) {
        Waiting kept = null;
        for (Waiting next; (next = kept == null ? first : kept.next) != null; ) {
            if (next.deadlineMs > nowMs) kept = next;
            else {
                remove(kept, next);
                next.reply.on(outcome);
            }
        }
    }

    /// Fails all waiting appends. Their records may or may not survive.
    void failAll(AppendOutcome outcome) {
        expire(Long.MAX_VALUE, outcome);
    }

    boolean isEmpty() {
        return first == null;
    }

    private void remove(@Nullable Waiting before, Waiting waiting) {
        if (before == null) first = waiting.next;
        else before.next = waiting.next;
        if (waiting.next == null) last = before;
        waiting.next = null; // Or a promoted entry would keep all later ones alive until a full collection.
    }
}
