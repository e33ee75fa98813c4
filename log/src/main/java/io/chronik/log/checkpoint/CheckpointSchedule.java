package io.chronik.log.checkpoint;

import io.chronik.log.checkpoint.CheckpointWriter.Image;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// When a log's checkpoints are taken, and when they are written: each as soon as everything in it is durable. One at a
/// time. On the owner's lane.
public final class CheckpointSchedule {
    private static final long INTERVAL_MS = 60_000;
    private static final long MIN_BYTES = 1 << 20;

    private final CheckpointWriter writer;
    private final long maxBytes;

    /// Of the log as it was then; not all of it is durable yet.
    private @Nullable Image pending;

    /// Recovery begins here, or will when what was given to the writer is written.
    private long recoveryPoint;

    /// How much the log had written, and when, as the last one was taken.
    private long takenBytes;

    private long takenMs;

    /// Counts what makes earlier ones void.
    private long generation;

    public CheckpointSchedule(CheckpointWriter writer, long maxBytes, long recoveryPoint) {
        this.writer = writer;
        this.maxBytes = maxBytes;
        this.recoveryPoint = recoveryPoint;
    }

    public long recoveryPoint() {
        return recoveryPoint;
    }

    /// Whether there is something to take of a log that ends at `endOffset`.
    public boolean canTake(long endOffset) {
        return pending == null && endOffset != recoveryPoint;
    }

    /// Whether the log, which has written `writtenBytes` by `nowMs`, should not wait for the end of a segment.
    public boolean isDue(long writtenBytes, long nowMs) {
        long bytes = writtenBytes - takenBytes;
        return bytes >= maxBytes || (bytes >= MIN_BYTES && nowMs - takenMs >= INTERVAL_MS);
    }

    public void take(Image image, long writtenBytes, long nowMs) {
        pending = image;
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

    /// Before a truncation: nothing that was written about the log may be believed after a crash. Durable when it
    /// returns.
    public void beforeCut() throws IOException {
        pending = null;
        writer.invalidate(++generation);
        recoveryPoint = 0;
    }

    /// Before segments are replaced: what was taken is not written any more.
    public void beforeSwap() throws IOException {
        pending = null;
        writer.restart(++generation);
    }

    /// The swap has written a checkpoint of its own.
    public void onSwapped(long newRecoveryPoint) {
        recoveryPoint = newRecoveryPoint;
    }

    /// All of the log is durable, and it is closed as `image` has it.
    public void onClosed(Image image) {
        writer.onClosed(image);
    }

    /// The log is gone: nothing is written any more.
    public void stop() {
        writer.stop();
    }
}
