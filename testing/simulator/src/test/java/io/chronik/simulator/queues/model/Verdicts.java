package io.chronik.simulator.queues.model;

import io.chronik.simulator.queues.model.ModelRecord.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Decides whether a leader has a reason to be done with a record.
final class Verdicts {
    private final Predicate<ModelRecord> mayBeGone;
    private final Set<Situation> seen;

    /// Fetches without a response that have waited for so long that a lock of theirs can have ended. If their
    /// process dies, each may have used an attempt that no response shows.
    private final List<Exchange> overdue = new ArrayList<>();

    /// `mayBeGone` tells whether any replica may have deleted a record, or compacted it away.
    Verdicts(Predicate<ModelRecord> mayBeGone, Set<Situation> seen) {
        this.mayBeGone = mayBeGone;
        this.seen = seen;
    }

    void onOverdue(Exchange fetch) {
        if (!overdue.contains(fetch)) overdue.add(fetch);
    }

    void onResponse(Exchange fetch) {
        overdue.remove(fetch);
    }

    /// The overdue fetches that can acquire no record that is committed from now on.
    int deadFetchCount() {
        return (int)
                overdue.stream().filter(fetch -> !fetch.node.process.isAlive()).count();
    }

    int unseenAttempts(ModelRecord record) {
        return overdue.size() - record.earlierDeadFetchCount;
    }

    boolean isDeleted(ModelRecord record) {
        return mayBeGone.test(record);
    }

    /// Whether it may become a dead letter.
    boolean hasFailed(ModelRecord record) {
        return isGivenUp(record)
                || (record.content.dueMs() == Content.INVALID_DUE_TIME && record.rules.ever(GroupRules::delay));
    }

    /// Where the only possible reason is an aborted transaction, this holds the leader to that outcome.
    boolean mayBeFinished(ModelRecord record) {
        if (record.accepted || record.deadLettered) return true;
        if (record.generation.mayStartAfter(record.offset)) return true;
        if (isGivenUp(record) && !record.rules.always(GroupRules::deadLetters)) return true;
        if (isDeleted(record)) {
            seen.add(Situation.DELETED_WHILE_UNFINISHED);
            return true;
        }
        if (record.transaction == Transaction.COMMITTED || !record.rules.ever(GroupRules::readCommitted)) return false;
        record.takeFor(Transaction.ABORTED);
        seen.add(Situation.ABORTED_RECORD_SKIPPED);
        return true;
    }

    private boolean isGivenUp(ModelRecord record) {
        return record.rejected
                || record.attempts() + unseenAttempts(record) >= record.rules.least(GroupRules::deliveryLimit);
    }
}
