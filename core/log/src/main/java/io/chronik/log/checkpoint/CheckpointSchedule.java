package io.chronik.log.checkpoint;

import io.chronik.log.checkpoint.CheckpointWriter.Image;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Decides when a log takes a checkpoint, and passes it to the [CheckpointWriter] once all data in it is durable.
/// At most one checkpoint is pending. Owned by the log's lane.
public final class CheckpointSchedule {
    private static final long INTERVAL_MS = 60_000;
    private static final long MIN_BYTES = 1 << 20;

    private final CheckpointWriter writer;
    private final long maxBytes;

    /// An image that has been taken but covers data that is not durable yet.
    private @Nullable Image pending;

    /// The recovery point of the newest checkpoint that was passed to the writer. It may not be on disk yet.
    private long recoveryPoint;

    /// The log's total written bytes, and the time, when the last checkpoint was taken.
    private long takenBytes;

    private long takenMs;

    /// Incremented by every event that invalidates earlier checkpoints.
    private long generation;

    /// Whether the last checkpoint is out of date even if nothing was appended since.
    private boolean stale;

    public CheckpointSchedule(CheckpointWriter writer, long maxBytes, long recoveryPoint) {
        this.writer = writer;
        this.maxBytes = maxBytes;
        this.recoveryPoint = recoveryPoint;
    }

    public long recoveryPoint() {
        return recoveryPoint;
    }

    /// Whether a log that ends at `endOffset` has changed since its last checkpoint, and none is pending.
    public boolean canTake(long endOffset) {
        return pending == null && !isCurrent(endOffset);
    }

    public boolean isCurrent(long endOffset) {
        return !stale && endOffset == recoveryPoint;
    }

    public void onStale() {
        stale = true;
    }

    /// Reads the checkpoint back, and marks it as stale if it is damaged. Returns whether it is intact.
    public boolean verify() {
        try {
            if (writer.isIntact(recoveryPoint)) return true;
        } catch (IOException unreadable) {
            // It is replaced like a corrupt one.
        }
        stale = true;
        return false;
    }

    /// Whether enough has been written to take a checkpoint without waiting for the segment to roll.
    public boolean isDue(long writtenBytes, long nowMs) {
        long bytes = writtenBytes - takenBytes;
        return bytes >= maxBytes || (bytes >= MIN_BYTES && nowMs - takenMs >= INTERVAL_MS);
    }

    public void take(Image image, long writtenBytes, long nowMs) {
        pending = image;
        stale = false;
        takenBytes = writtenBytes;
        takenMs = nowMs;
    }

    /// Everything below `endOffset` is durable.
    public void onDurable(long endOffset) {
        Image due = pending;
        if (due == null || due.checkpoint().recoveryPoint() > endOffset) return;
        pending = null;
        recoveryPoint = due.checkpoint().recoveryPoint();
        writer.writeLater(generation, due);
    }

    /// Writes `image`, which must be durable, on the caller's thread. Returns whether that succeeded.
    public boolean writeNow(Image image) {
        if (!writer.writeNow(generation, image)) return false;
        pending = null;
        recoveryPoint = image.checkpoint().recoveryPoint();
        return true;
    }

    /// Durably deletes the log's checkpoints, so that recovery cannot trust them after the truncation.
    public void beforeTruncation() throws IOException {
        pending = null;
        writer.invalidate(++generation);
        recoveryPoint = 0;
    }

    /// Drops the checkpoints that are not written yet, because compaction is about to replace segments.
    /// The deletion of those below `firstOffset` may still be queued, and relies on the last one.
    public void beforeSwap(long firstOffset) throws IOException {
        writer.coverProducersBelow(firstOffset);
        pending = null;
        recoveryPoint = 0;
        stale = true;
        writer.restart(++generation);
    }

    /// The log is fully durable and was closed in the state `image`.
    public void onClosed(Image image) {
        writer.onClosed(image);
    }

    /// Drops all further writes, because the log is closed or deleted.
    public void stop() {
        writer.stop();
    }
}
