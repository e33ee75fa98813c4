package io.chronik.queues.redrive;

import io.chronik.queues.partition.DeadLetterRange;
import io.chronik.queues.partition.scan.RecordScan;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/// One returned dead letter in a [RedriveWindow], which owns and changes it.
///
///     WAITING <-> ACQUIRED -> FAILED -> COPYING -> FINISHED
///                     `----------------------------^
final class RedrivenRecord {
    static final long UNKNOWN = -1;

    enum Phase {
        WAITING,
        ACQUIRED,
        /// Given up again.
        FAILED,
        /// The failure is durable, and an outbox writes the new dead letter.
        COPYING,
        FINISHED
    }

    final LetterId letter;
    Phase phase;
    int deliveryCount;
    boolean wasRejected;

    /// The [LetterState] that the ledger is known to have.
    int storedState;

    String memberId = "";

    /// When the back-off, the delay or the acquisition lock ends.
    long untilMs = Long.MIN_VALUE;

    /// The original's offset, once the dead letter has been read.
    long offset = UNKNOWN;

    /// Whether the dead letter has no copy, so that the content comes from the source partition.
    boolean isReadFromSource;

    /// Unknown until the content has been read.
    long keyHash = RecordScan.NO_KEY;

    /// Whether the content has been read, or has turned out to be unreadable.
    boolean wasRead;

    /// Present only between a read and the next delivery.
    @Nullable
    SimpleRecord content;

    RedrivenRecord(LedgerRequest.Entry stored) {
        letter = stored.letter();
        storedState = stored.state();
        deliveryCount = LetterState.deliveryCount(storedState);
        phase = LetterState.hasFailed(storedState) ? Phase.FAILED : Phase.WAITING;
        wasRejected = phase == Phase.FAILED && LetterState.wasRejected(storedState);
    }

    /// As in Kafka, an acquisition is not stored.
    int state() {
        return switch (phase) {
            case WAITING -> LetterState.waiting(deliveryCount);
            case ACQUIRED -> LetterState.waiting(deliveryCount - 1);
            case FAILED, COPYING -> LetterState.failed(deliveryCount, wasRejected);
            case FINISHED -> LetterState.FINISHED;
        };
    }

    boolean hasKey() {
        return keyHash != RecordScan.NO_KEY;
    }

    boolean isDurable() {
        return state() <= storedState;
    }

    /// Its offsets are those of the dead-letter topic.
    DeadLetterRange failure() {
        return new DeadLetterRange(
                letter.offset(),
                letter.offset(),
                deliveryCount,
                wasRejected ? DeadLetterRange.Cause.REJECTED : DeadLetterRange.Cause.DELIVERY_LIMIT);
    }
}
