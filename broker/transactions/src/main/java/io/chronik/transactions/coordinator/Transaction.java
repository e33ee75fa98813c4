package io.chronik.transactions.coordinator;

import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.RecordBatch;

/// The state of one transactional id: its producer, and the transaction that is open, is completing, or completed
/// last. Immutable.
///
/// ```
///   EMPTY ──partition added──▶ ONGOING ──end, timeout, or another producer──▶ PREPARE_COMMIT | PREPARE_ABORT
///     ▲                           ▲                                                   │ all partitions have the marker
///     └──────new producer─────────┴───────────partition added────── COMPLETE_COMMIT | COMPLETE_ABORT ◀┘
/// ```
///
/// From `version` 2 on, each commit or abort bumps the epoch (KIP-890). A producer id is replaced when its epochs
/// run out: `nextProducerId` takes over when the transaction completes, and `previousProducerId` is the id before
/// the last change. `lastEpoch` is the epoch before the producer's own last bump, or -1 if unknown. `startMs` is -1
/// before the first transaction.
public record Transaction(
        long producerId,
        short epoch,
        short lastEpoch,
        long previousProducerId,
        long nextProducerId,
        int timeoutMs,
        Status status,
        Set<TopicPartition> partitions,
        long startMs,
        long updatedMs,
        short version) {
    /// The timeout of a transaction that an external coordinator decides (KIP-939).
    static final int NO_TIMEOUT = Integer.MAX_VALUE;

    /// The transaction version in which producers add their partitions explicitly.
    public static final short CLASSIC = 0;

    /// The transaction version that bumps the epoch at each commit or abort.
    public static final short RAISING_EPOCHS = 2;

    /// The highest epoch that a producer gets. One more is reserved for fencing it.
    static final short LAST_EPOCH = Short.MAX_VALUE - 1;

    private static final short NO_EPOCH = RecordBatch.NO_PRODUCER_EPOCH;
    private static final long NO_ID = RecordBatch.NO_PRODUCER_ID;

    /// The states, with the numbers and names that Kafka gives them.
    public enum Status {
        EMPTY(0, "Empty"),
        ONGOING(1, "Ongoing"),
        PREPARE_COMMIT(2, "PrepareCommit"),
        PREPARE_ABORT(3, "PrepareAbort"),
        COMPLETE_COMMIT(4, "CompleteCommit"),
        COMPLETE_ABORT(5, "CompleteAbort");

        private final byte id;
        private final String title;

        Status(int id, String title) {
            this.id = (byte) id;
            this.title = title;
        }

        byte id() {
            return id;
        }

        public String title() {
            return title;
        }
    }

    public Transaction {
        partitions = Set.copyOf(partitions);
    }

    /// The first transaction of an id that was not known, or had been forgotten.
    static Transaction first(long producerId, int timeoutMs, long nowMs) {
        return new Transaction(
                producerId, (short) 0, NO_EPOCH, NO_ID, NO_ID, timeoutMs, Status.EMPTY, Set.of(), -1, nowMs, (short) 0);
    }

    /// The outcome is decided, and the markers are being written.
    public boolean isEnding() {
        return status == Status.PREPARE_COMMIT || status == Status.PREPARE_ABORT;
    }

    public boolean commits() {
        return status == Status.PREPARE_COMMIT || status == Status.COMPLETE_COMMIT;
    }

    /// No more epochs can be given to a producer.
    boolean isExhausted() {
        return isExhausted(epoch);
    }

    static boolean isExhausted(short epoch) {
        return epoch >= LAST_EPOCH;
    }

    boolean isTimedOut(long nowMs) {
        return status == Status.ONGOING && timeoutMs != NO_TIMEOUT && nowMs - startMs >= timeoutMs;
    }

    boolean wasAbortedAfterTimeout() {
        return (status == Status.PREPARE_ABORT || status == Status.COMPLETE_ABORT) && updatedMs - startMs >= timeoutMs;
    }

    /// The transaction with the same producer id, for a producer that starts again.
    Transaction withEpoch(int next, short last, int newTimeoutMs, long nowMs) {
        return new Transaction(
                producerId,
                (short) next,
                last,
                producerId,
                nextProducerId,
                newTimeoutMs,
                Status.EMPTY,
                Set.of(),
                -1,
                nowMs,
                version);
    }

    /// Another producer id for a producer that begins anew.
    Transaction withProducerId(long next, short last, int newTimeoutMs, long nowMs) {
        return new Transaction(
                next, (short) 0, last, producerId, NO_ID, newTimeoutMs, Status.EMPTY, Set.of(), -1, nowMs, version);
    }

    Transaction with(Set<TopicPartition> added, short byVersion, long nowMs) {
        boolean goesOn = status == Status.ONGOING;
        Set<TopicPartition> all = new HashSet<>(goesOn ? partitions : Set.of());
        all.addAll(added);
        return new Transaction(
                producerId,
                epoch,
                lastEpoch,
                producerId,
                nextProducerId,
                timeoutMs,
                Status.ONGOING,
                all,
                goesOn ? startMs : nowMs,
                nowMs,
                byVersion);
    }

    /// The prepared state. `newProducerId` is -1 unless the epochs have run out. If `raises`, the epoch is bumped,
    /// unless it is at its maximum. Only a version 2 producer can recover after its transaction was ended for it.
    Transaction ending(boolean commit, boolean raises, long newProducerId, short byVersion, long nowMs) {
        short last = raises ? NO_EPOCH : lastEpoch;
        return new Transaction(
                producerId,
                raises && epoch < Short.MAX_VALUE ? (short) (epoch + 1) : epoch,
                byVersion >= RAISING_EPOCHS ? epoch : last,
                producerId,
                newProducerId,
                timeoutMs,
                commit ? Status.PREPARE_COMMIT : Status.PREPARE_ABORT,
                status == Status.ONGOING ? partitions : Set.of(),
                status == Status.ONGOING ? startMs : nowMs,
                nowMs,
                byVersion);
    }

    /// The state after all markers are written.
    Transaction ended(long nowMs) {
        boolean moves = nextProducerId != NO_ID;
        return new Transaction(
                moves ? nextProducerId : producerId,
                moves ? 0 : epoch,
                lastEpoch,
                producerId,
                NO_ID,
                timeoutMs,
                commits() ? Status.COMPLETE_COMMIT : Status.COMPLETE_ABORT,
                Set.of(),
                startMs,
                nowMs,
                version);
    }
}
