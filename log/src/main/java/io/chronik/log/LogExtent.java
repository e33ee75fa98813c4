package io.chronik.log;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.checkpoint.OffsetCheckpoints;
import io.chronik.log.epoch.LeaderEpochHistory;
import java.io.IOException;
import java.nio.ByteBuffer;

/// Where a log begins and ends, and where its leader epochs begin in it (KIP-101). On the owner's lane.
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

    /// The first offset that may be read.
    long start() {
        return startOffset;
    }

    /// Exclusive.
    long end() {
        return endOffset;
    }

    LeaderEpochHistory epochs() {
        return epochs;
    }

    void beginEpoch(int leaderEpoch) {
        epochs = epochs.begin(leaderEpoch, endOffset);
    }

    /// An epoch that began here without a record is not part of what another leader has.
    void forgetEmptyEpoch() {
        epochs = epochs.before(endOffset);
    }

    /// The batch at `at` is the last one now.
    void onAppended(ByteBuffer buffer, int at) {
        epochs = epochs.begin(BatchHeader.leaderEpoch(buffer, at), BatchHeader.baseOffset(buffer, at));
        endOffset = BatchHeader.lastOffset(buffer, at) + 1;
    }

    /// Durable when it returns.
    void startAt(long newStartOffset) throws IOException {
        files.writeStartOffset(newStartOffset);
        startOffset = newStartOffset;
        epochs = epochs.from(newStartOffset);
    }

    /// All from `newEndOffset` on is gone.
    void onCut(long newEndOffset) throws IOException {
        endOffset = newEndOffset;
        epochs = epochs.before(newEndOffset);
        if (startOffset <= newEndOffset) return;
        files.writeStartOffset(newEndOffset);
        startOffset = newEndOffset;
    }

    /// There is nothing, and the next batch gets `offset`.
    void restartAt(long offset) {
        startOffset = offset;
        endOffset = offset;
        epochs = LeaderEpochHistory.EMPTY;
    }
}
