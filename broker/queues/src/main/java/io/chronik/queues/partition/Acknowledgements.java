package io.chronik.queues.partition;

import io.chronik.queues.partition.AcknowledgeResult.Rejected;
import io.chronik.queues.partition.DeadLetterRange.Cause;
import io.chronik.queues.partition.Totals.Outcome;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/// Checks and applies acknowledgements, with Kafka's error codes. All of them are checked before any is applied.
record Acknowledgements(RunTable table, RecordLifecycle lifecycle, Totals totals) {
    /// The checks that need no state.
    static Optional<Rejected> validate(List<Acknowledgement> batches) {
        long previousLast = -1;
        for (Acknowledgement batch : batches) {
            List<Byte> types = batch.types();
            if (batch.firstOffset() > batch.lastOffset()) return invalid(batch, "end before they start");
            if (batch.firstOffset() < previousLast) return invalid(batch, "are not in ascending order");
            if (types.size() != 1 && types.size() - 1 != batch.lastOffset() - batch.firstOffset()) {
                return invalid(batch, "need one acknowledge type, or one for each offset");
            }
            for (byte type : types) {
                if (type < Acknowledgement.GAP || type > Acknowledgement.RENEW) {
                    return invalid(batch, "have the unknown acknowledge type " + type);
                }
            }
            previousLast = batch.lastOffset();
        }
        return Optional.empty();
    }

    /// @param startOffset offsets below it are ignored
    /// @param endOffset no offset from here on has been sent to a consumer
    Optional<Rejected> check(String memberId, List<Acknowledgement> batches, long startOffset, long endOffset) {
        long previousLast = -1;
        for (Acknowledgement batch : batches) {
            if (batch.lastOffset() < startOffset) continue;
            if (batch.lastOffset() >= endOffset && startOffset < endOffset) {
                return invalid(batch, "reach beyond the records that have been acquired");
            }
            long next = Math.max(batch.firstOffset(), startOffset);
            if (next == previousLast) return notHeld(next);
            for (Run run : table.overlapping(next, batch.lastOffset())) {
                if (run.firstOffset() > next || !run.isHeldBy(memberId)) return notHeld(next);
                next = run.lastOffset() + 1;
            }
            if (next <= batch.lastOffset()) return notHeld(next);
            if (!lifecycle.settings().renewEnabled() && batch.types().contains(Acknowledgement.RENEW)) {
                return Optional.of(new Rejected(
                        Errors.INVALID_RECORD_STATE,
                        "Locks cannot be renewed, because the group has share.renew.acknowledge.enable=false."));
            }
            previousLast = batch.lastOffset();
        }
        return Optional.empty();
    }

    /// Returns whether something has changed that must be stored.
    boolean apply(List<Acknowledgement> batches, long startOffset, long nowMs) {
        boolean changed = false;
        for (Acknowledgement batch : batches) {
            long first = Math.max(batch.firstOffset(), startOffset);
            while (first <= batch.lastOffset()) {
                byte type = batch.typeAt(first);
                long last = batch.lastOffsetOfType(first);
                for (Run run : table.removeAll(first, last)) apply(type, run, nowMs);
                changed |= type != Acknowledgement.RENEW;
                first = last + 1;
            }
        }
        return changed;
    }

    private void apply(byte type, Run run, long nowMs) {
        switch (type) {
            case Acknowledgement.ACCEPT -> {
                totals.add(Outcome.ACCEPTED, run.count());
                lifecycle.finish(run);
            }
            case Acknowledgement.RELEASE -> {
                totals.add(Outcome.RELEASED, run.count());
                lifecycle.retry(run, nowMs);
            }
            case Acknowledgement.REJECT -> {
                totals.add(Outcome.REJECTED, run.count());
                lifecycle.giveUp(run, Cause.REJECTED);
            }
            case Acknowledgement.RENEW -> lifecycle.renew(run, nowMs);
            default -> lifecycle.finish(run);
        }
    }

    private static Optional<Rejected> invalid(Acknowledgement batch, String problem) {
        String message = "The acknowledged offsets " + batch.firstOffset() + "-" + batch.lastOffset() + " " + problem;
        return Optional.of(new Rejected(Errors.INVALID_REQUEST, message + "."));
    }

    private static Optional<Rejected> notHeld(long offset) {
        return Optional.of(new Rejected(
                Errors.INVALID_RECORD_STATE,
                "This member does not hold offset " + (offset < 0 ? offset - RedrivenJobs.BASE : offset)
                        + ". Its lock has expired, it is acknowledged already, or the member never acquired it."));
    }
}
