package io.chronik.queues.partition;

import io.chronik.admin.share.QueueStatus.Hold;
import io.chronik.queues.partition.scan.RecordScan;

/// Consecutive unfinished records that are alike. Both offsets are inclusive. A run with a key has one record. The
/// offsets of [redriven jobs][RedrivenJobs] are negative.
///
/// @param memberId who has acquired it
/// @param deadlineMs when its lock, back-off or delay ends
/// @param groupSize how many records were first delivered together with these; redeliveries shrink from there
/// @param listed whether it is stored in the extension, while Kafka's ranges call it finished
/// @param inspected false until its records have been read for the keys and due times that the settings need
record Run(
        long firstOffset,
        long lastOffset,
        State state,
        int deliveryCount,
        String memberId,
        long deadlineMs,
        long groupSize,
        long keyHash,
        boolean listed,
        boolean inspected) {

    /// Kafka's state Available is divided into the first four.
    enum State {
        READY,
        BACKING_OFF,
        /// Not due yet, and not in the due index: it heads its key, or was in the window before delays were enabled.
        DELAYED,
        /// Behind an earlier record of its key that is in the window too.
        BLOCKED,
        ACQUIRED,
        ARCHIVING
    }

    /// Records that have never been delivered.
    static Run ready(long firstOffset, long lastOffset) {
        return new Run(firstOffset, lastOffset, State.READY, 0, "", 0, 0, RecordScan.NO_KEY, false, true);
    }

    long count() {
        return lastOffset - firstOffset + 1;
    }

    boolean hasKey() {
        return keyHash != RecordScan.NO_KEY;
    }

    boolean isRedriven() {
        return firstOffset < 0;
    }

    /// An acquisition is not stored, so a failover does not use up an attempt.
    int storedCount() {
        return state == State.ACQUIRED ? deliveryCount - 1 : deliveryCount;
    }

    boolean isAvailable() {
        return state != State.ACQUIRED && state != State.ARCHIVING;
    }

    boolean isHeldBy(String member) {
        return state == State.ACQUIRED && memberId.equals(member);
    }

    /// Whether the two can be one run.
    boolean isContinuedBy(Run next) {
        return lastOffset + 1 == next.firstOffset && !hasKey() && equals(next.slice(firstOffset, lastOffset));
    }

    Hold hold() {
        long base = isRedriven() ? RedrivenJobs.BASE : 0;
        return new Hold(firstOffset - base, lastOffset - base, memberId, deliveryCount, deadlineMs);
    }

    Run slice(long first, long last) {
        return new Run(first, last, state, deliveryCount, memberId, deadlineMs, groupSize, keyHash, listed, inspected);
    }

    Run acquiredBy(String member, long lockExpiresMs) {
        return with(State.ACQUIRED, deliveryCount + 1, member, lockExpiresMs, groupSize == 0 ? count() : groupSize);
    }

    Run in(State next, long nextDeadlineMs) {
        return with(next, deliveryCount, next == State.ACQUIRED ? memberId : "", nextDeadlineMs, groupSize);
    }

    Run withDeliveryCount(int count) {
        return with(state, count, memberId, deadlineMs, groupSize);
    }

    Run withKey(long hash) {
        return marked(hash, listed, inspected);
    }

    Run withInspected(boolean done) {
        return marked(keyHash, listed, done);
    }

    Run asListed() {
        return marked(keyHash, true, inspected);
    }

    private Run with(State next, int count, String member, long untilMs, long size) {
        return new Run(firstOffset, lastOffset, next, count, member, untilMs, size, keyHash, listed, inspected);
    }

    private Run marked(long hash, boolean isListed, boolean done) {
        return new Run(
                firstOffset, lastOffset, state, deliveryCount, memberId, deadlineMs, groupSize, hash, isListed, done);
    }
}
