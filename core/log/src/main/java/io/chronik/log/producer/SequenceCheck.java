package io.chronik.log.producer;

import io.chronik.log.config.LogSettings;
import io.chronik.log.producer.RejectedBatches.Rejections;
import io.chronik.log.producer.SequenceVerdict.Append;
import io.chronik.log.producer.SequenceVerdict.Fenced;
import io.chronik.log.producer.SequenceVerdict.OutOfOrder;
import io.chronik.log.producer.SequenceVerdict.RetryLater;
import io.chronik.log.producer.SequenceVerdict.WrongTransaction;
import io.chronik.log.producer.VerifiedTransactions.Verification;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Decides whether a client's batch is appended. It changes nothing, and `SequenceCheckTest` is its table.
///
/// The errors keep librdkafka from losing or repeating records (`docs/contributing/protocol.md`). It takes an
/// accepted batch as proof that the earlier ones are written. After OUT_OF_ORDER_SEQUENCE_NUMBER, it either
/// sends them again in a new epoch, even if they are, or stops for good.
///
/// @param rejections the producer's batches of the same epoch that await their retry
/// @param verification the transaction that the producer may begin
record SequenceCheck(
        SentBatch sent, Rejections rejections, @Nullable Verification verification, LogFacts log) {
    private static final SequenceVerdict APPEND = new Append();

    /// @param knowsAllProducers whether the log has the state of every producer that has ever appended
    record LogFacts(
            LogSettings settings,
            SkippedGaps gaps,
            EvictedProducers evicted,
            BooleanSupplier knowsAllProducers,
            long nowMs) {}

    /// `known` is the state of the batch's producer.
    SequenceVerdict decide(@Nullable ProducerEntry known) {
        if (known != null && sent.epoch() < known.epoch()) return new Fenced(known.epoch());
        return asRetry(known)
                .or(() -> checkTransaction(sent, known, verification))
                .orElseGet(() -> asNewBatch(known));
    }

    /// The verdict if the producer is resending what the log has had. A retry needs no verified transaction.
    private Optional<SequenceVerdict> asRetry(@Nullable ProducerEntry known) {
        if (known == null || sent.epoch() != known.epoch()) return Optional.empty();
        if (rejections instanceof Rejections.Round round
                && sent.follows(round.first())
                && known.hasSkippedBatchAt(round.first())) return Optional.of(RetryLater.AWAITS_SKIPPED);
        if (sent.firstSequence() == known.nextSequence(sent.epoch())) return Optional.empty();
        if (known.hasSkippedBatchAt(sent.firstSequence())) return Optional.of(RetryLater.AWAITS_SKIPPED);
        return known.batches().stream()
                .filter(batch ->
                        batch.firstSequence() == sent.firstSequence() && batch.lastSequence() == sent.lastSequence())
                .filter(batch -> !known.hasEnded(batch))
                .findFirst()
                .map(SequenceVerdict.Duplicate::new);
    }

    /// Empty if `sent` belongs to an open or verified transaction, or neither it nor its producer is in one.
    static Optional<WrongTransaction> checkTransaction(
            SentBatch sent, @Nullable ProducerEntry known, @Nullable Verification verification) {
        boolean hasOpen = known != null && known.open() != null;
        if (!sent.isTransactional())
            return hasOpen ? Optional.of(WrongTransaction.NOT_TRANSACTIONAL) : Optional.empty();
        if (known != null && known.isInTransaction(sent.epoch())) return Optional.empty();
        if (verification == null || verification.epoch() != sent.epoch())
            return Optional.of(WrongTransaction.NOT_VERIFIED);
        return hasOpen ? Optional.of(WrongTransaction.EARLIER_IS_OPEN) : Optional.empty();
    }

    private SequenceVerdict asNewBatch(@Nullable ProducerEntry known) {
        if (known == null) {
            return log.evicted.mayHaveWritten(sent, log.nowMs)
                    ? RetryLater.MAY_BE_EVICTED
                    : withoutPredecessor(log.knowsAllProducers);
        }
        if (sent.epoch() > known.epoch()) return mayRepeatRecords(known) ? RetryLater.MAY_REPEAT_RECORDS : after(known);
        return known.batches().isEmpty() ? withoutPredecessor(log.knowsAllProducers) : after(known);
    }

    /// Whether this batch of a new epoch may repeat records that follow a skipped batch. librdkafka sends them
    /// again when that batch times out, however long that takes. They keep their order and timestamps, so a batch
    /// that begins with a later timestamp has none of them. The minimum wait is for clients that stamp them anew.
    /// A transaction is aborted instead.
    private boolean mayRepeatRecords(ProducerEntry known) {
        if (sent.isTransactional() || !known.hasSkippedBatch()) return false;
        return log.nowMs < known.updatedMs() + EvictedProducers.RETRYING_MS
                || log.settings.message().stampsAppendTime()
                || known.batches().stream().anyMatch(batch -> sent.firstTimestampMs() <= batch.timestampMs());
    }

    /// The verdict if the log knows which sequence number comes next.
    private SequenceVerdict after(ProducerEntry known) {
        boolean isNext = sent.firstSequence() == known.nextSequence(sent.epoch());
        boolean opensTransaction = sent.isTransactional() && known.open() == null;
        if (isNext && !opensTransaction) return APPEND;
        if (sent.epoch() == known.epoch() && known.hasEndedBatchAt(sent.firstSequence()))
            return WrongTransaction.REUSED_SEQUENCE;
        if (rejections instanceof Rejections.Round round && sent.follows(round.latest()))
            return RetryLater.BEHIND_REJECTED;
        return isNext ? APPEND : outOfSequence(known);
    }

    private SequenceVerdict outOfSequence(ProducerEntry known) {
        int expected = known.nextSequence(sent.epoch());
        boolean leavesGap = sent.epoch() > known.epoch() || sent.follows(expected);
        if (leavesGap && rejections instanceof Rejections.Unknown) return RetryLater.MAY_BE_BEHIND_REJECTED;
        return leavesGap && mayLackLaterBatches(known) ? withoutPredecessor(() -> true) : new OutOfOrder(expected);
    }

    /// Whether the producer may have written batches after those of `known`. An operator can have skipped them.
    /// Compaction can remove them once the producer is forgotten, and keep an earlier one, which a replica that
    /// copies the log afterwards takes for the last.
    private boolean mayLackLaterBatches(ProducerEntry known) {
        if (known.open() != null) return false;
        if (!sent.isTransactional() && log.gaps.explain(known, sent.epoch(), sent.firstSequence())) return true;
        return log.settings.compaction().enabled()
                && known.lastTimestampMs() < log.nowMs - ProducerEviction.MIN_IDLE_MS;
    }

    /// The verdict if the log lacks the batch before this one. Any sequence number is valid, because the
    /// producer may have expired, or have written to a deleted topic of the same name. But the batch must not
    /// overtake one that will be retried, which could never be accepted afterwards. If the log
    /// `expectsPredecessor`, that has probably gone to another node. This batch is then accepted only as a
    /// retry, which shows that no earlier one is left.
    private SequenceVerdict withoutPredecessor(BooleanSupplier expectsPredecessor) {
        if (rejections instanceof Rejections.Round round && sent.follows(round.first()))
            return RetryLater.BEHIND_REJECTED;
        if (sent.firstSequence() == 0) return APPEND;
        if (verification != null && verification.ownEpoch()) return new OutOfOrder(0);
        return switch (rejections) {
            case Rejections.Round _ -> APPEND;
            case Rejections.Unknown _ -> RetryLater.MAY_BE_BEHIND_REJECTED;
            case Rejections.None _ -> expectsPredecessor.getAsBoolean() ? RetryLater.UNKNOWN_PREDECESSOR : APPEND;
        };
    }
}
