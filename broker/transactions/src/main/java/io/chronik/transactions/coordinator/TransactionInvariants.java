package io.chronik.transactions.coordinator;

import io.chronik.base.Invariant;
import io.chronik.transactions.coordinator.Transaction.Status;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// Checks each change of a transactional id before it is written (`docs/design/coordinators.md`). Records that are
/// loaded from the log are not checked, because a restore or a skipped range can leave any sequence of them.
final class TransactionInvariants {
    private TransactionInvariants() {}

    /// `before` is null for a new id, and `next` for an id that is forgotten.
    static void check(@Nullable Transaction before, @Nullable Transaction next) {
        Status from = before == null ? Status.EMPTY : before.status();
        Status to = next == null ? Status.EMPTY : next.status();
        if (!mayFollow(from, to)) throw Invariant.violated("a transaction would go from " + from + " to " + to);
        if (before == null || next == null) return;
        if (from == Status.ONGOING) {
            Invariant.check(
                    next.producerId() == before.producerId()
                            && next.partitions().containsAll(before.partitions()),
                    "a partition would get no marker for the transaction of producer %d in epoch %d",
                    before.producerId(),
                    before.epoch());
        }
        boolean mayGetNewId = before.isExhausted() || before.nextProducerId() != RecordBatch.NO_PRODUCER_ID;
        Invariant.check(
                mayGetNewId || next.epoch() >= before.epoch(),
                "a producer's epoch would fall from %d to %d",
                before.epoch(),
                next.epoch());
    }

    private static boolean mayFollow(Status from, Status to) {
        return switch (from) {
            case ONGOING -> to == Status.ONGOING || to == Status.PREPARE_COMMIT || to == Status.PREPARE_ABORT;
            case PREPARE_COMMIT -> to == Status.COMPLETE_COMMIT;
            case PREPARE_ABORT -> to == Status.COMPLETE_ABORT;
            case EMPTY, COMPLETE_COMMIT, COMPLETE_ABORT ->
                to == Status.EMPTY || to == Status.ONGOING || to == Status.PREPARE_ABORT;
        };
    }
}
