package io.chronik.replication;

import java.util.ArrayDeque;
import java.util.Iterator;

/// The appends that wait for an offset to become durable or committed, in offset order. Owned by the partition's
/// lane.
final class PendingAcks {
    private record Waiting(long endOffset, long deadlineMs, AppendOutcome.Committed outcome, AppendReply reply) {}

    private final ArrayDeque<Waiting> queue = new ArrayDeque<>();

    /// Calls `reply` with `outcome` once [#completeUpTo] reaches `endOffset`. A duplicate can have a lower offset
    /// than the last entry. It then waits for that entry, which is late but never early.
    void add(long endOffset, long deadlineMs, AppendOutcome.Committed outcome, AppendReply reply) {
        Waiting last = queue.peekLast();
        long waitFor = last == null ? endOffset : Math.max(endOffset, last.endOffset);
        queue.add(new Waiting(waitFor, deadlineMs, outcome, reply));
    }

    void completeUpTo(long offset) {
        for (Waiting next = queue.peek(); next != null && next.endOffset <= offset; next = queue.peek()) {
            queue.remove();
            next.reply.on(next.outcome);
        }
    }

    /// Fails the appends whose deadline has passed. Their records stay in the log.
    void expire(long nowMs, AppendOutcome outcome) {
        for (Iterator<Waiting> waits = queue.iterator(); waits.hasNext(); ) {
            Waiting waiting = waits.next();
            if (waiting.deadlineMs > nowMs) continue;
            waits.remove();
            waiting.reply.on(outcome);
        }
    }

    /// Fails all waiting appends. Their records may or may not survive.
    void failAll(AppendOutcome outcome) {
        while (!queue.isEmpty()) {
            Waiting next = queue.remove();
            next.reply.on(outcome);
        }
    }

    boolean isEmpty() {
        return queue.isEmpty();
    }
}
