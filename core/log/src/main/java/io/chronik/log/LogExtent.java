package io.chronik.log;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.checkpoint.OffsetCheckpoints;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.repair.LogPrefix;
import io.chronik.log.repair.SegmentRepair;
import java.io.IOException;
import java.nio.ByteBuffer;

/// The start offset, end offset and leader epochs (KIP-101) of a log. Owned by the log's lane.
final class LogExtent {
    private final OffsetCheckpoints files;
    private LogStart start;
    private boolean isStored = true;
    private long endOffset;
    private LeaderEpochHistory epochs;

    LogExtent(OffsetCheckpoints files, LogStart start, long endOffset, LeaderEpochHistory epochs) {
        this.files = files;
        this.start = start;
        this.endOffset = endOffset;
        this.epochs = epochs;
    }

    /// The log start offset.
    long start() {
        return start.offset();
    }

    LogStart logStart() {
        return start;
    }

    /// Until [#storeConfirmation], a crash forgets it, and other replicas check for themselves.
    void confirm(long offset) {
        LogStart next = start.max(new LogStart(start.offset(), offset));
        isStored &= next.equals(start);
        start = next;
    }

    void storeConfirmation() throws IOException {
        if (!isStored) startAt(start);
    }

    /// The log end offset (exclusive).
    long end() {
        return endOffset;
    }

    LeaderEpochHistory epochs() {
        return epochs;
    }

    void beginEpoch(int leaderEpoch) {
        epochs = epochs.begin(leaderEpoch, endOffset);
    }

    /// Drops a leader epoch that started here but has no records, since the new leader's log does not have it.
    void forgetEmptyEpoch() {
        epochs = epochs.before(endOffset);
    }

    /// The batch at `at` has been appended. `source` has the epochs of a gap before it. Returns whether one begins
    /// there, which recovery could not tell from the batches.
    boolean onAppended(ByteBuffer buffer, int at, LeaderEpochHistory source) {
        int epoch = BatchHeader.leaderEpoch(buffer, at);
        long baseOffset = BatchHeader.baseOffset(buffer, at);
        LeaderEpochHistory withGap = epochs.withGap(source, endOffset, baseOffset, epoch);
        boolean beginsInGap = withGap.lastEpoch() > epochs.lastEpoch();
        epochs = withGap.begin(epoch, baseOffset);
        endOffset = BatchHeader.lastOffset(buffer, at) + 1;
        return beginsInGap;
    }

    void correctEpochs(LeaderEpochHistory corrected) {
        epochs = corrected;
    }

    /// Moves the log start offset. Durable when it returns.
    void startAt(LogStart next) throws IOException {
        files.writeStart(start.max(next));
        start = start.max(next);
        isStored = true;
        epochs = epochs.from(start());
    }

    /// The log has been truncated to `newEndOffset`.
    void onTruncated(long newEndOffset) throws IOException {
        endOffset = newEndOffset;
        epochs = epochs.before(newEndOffset);
        if (start() <= newEndOffset) return;
        LogStart lower = new LogStart(newEndOffset, start.confirmedOffset());
        files.writeStart(lower);
        start = lower;
    }

    /// The log is empty, and the next batch gets its start offset.
    void restartAt(LogStart next) {
        start = next;
        endOffset = next.offset();
        epochs = LeaderEpochHistory.EMPTY;
    }

    /// A repair has added batches, whose leader epochs may have been unknown.
    void onRepaired(SegmentRepair repair) {
        epochs = repair.corrected(epochs).from(start());
    }

    void onPrepended(LogPrefix prefix, long startOffset) {
        start = LogStart.confirmed(startOffset);
        epochs = prefix.before(epochs).from(startOffset);
    }

    void skipTo(long newEndOffset) {
        endOffset = newEndOffset;
    }
}
