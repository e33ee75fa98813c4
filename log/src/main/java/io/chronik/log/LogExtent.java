package io.chronik.log;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.checkpoint.OffsetCheckpoints;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.repair.SegmentRepair;
import java.io.IOException;
import java.nio.ByteBuffer;

/// The start offset, end offset and leader epochs (KIP-101) of a log. Owned by the log's lane.
final class LogExtent {
    private final OffsetCheckpoints files;
    private long startOffset;
    private long endOffset;
    private LeaderEpochHistory epochs;

    LogExtent(OffsetCheckpoints files, long startOffset, long endOffset, LeaderEpochHistory epochs) {
        this.files = files;
        this.startOffset = startOffset;
        this.endOffset = endOffset;
        this.epochs = epochs;
    }

    /// The log start offset.
    long start() {
        return startOffset;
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

    /// The batch at `at` has been appended.
    void onAppended(ByteBuffer buffer, int at) {
        epochs = epochs.begin(BatchHeader.leaderEpoch(buffer, at), BatchHeader.baseOffset(buffer, at));
        endOffset = BatchHeader.lastOffset(buffer, at) + 1;
    }

    /// Moves the log start offset. Durable when it returns.
    void startAt(long newStartOffset) throws IOException {
        files.writeStartOffset(newStartOffset);
        startOffset = newStartOffset;
        epochs = epochs.from(newStartOffset);
    }

    /// The log has been truncated to `newEndOffset`.
    void onTruncated(long newEndOffset) throws IOException {
        endOffset = newEndOffset;
        epochs = epochs.before(newEndOffset);
        if (startOffset <= newEndOffset) return;
        files.writeStartOffset(newEndOffset);
        startOffset = newEndOffset;
    }

    /// The log is empty, and the next batch gets `offset`.
    void restartAt(long offset) {
        startOffset = offset;
        endOffset = offset;
        epochs = LeaderEpochHistory.EMPTY;
    }

    /// A repair has added batches, whose leader epochs may have been unknown.
    void onRepaired(SegmentRepair repair) {
        epochs = repair.corrected(epochs).from(startOffset);
    }

    void skipTo(long newEndOffset) {
        endOffset = newEndOffset;
    }
}
