package io.chronik.log;

import io.chronik.base.Invariant;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogState;
import io.chronik.log.segment.Segment;
import io.chronik.log.sync.DurableMark;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// The durable end offset of a log, as its lane knows it. It also tells the syncer and the commit journal before
/// files change. Owned by the log's lane, except for [#task].
final class SyncProgress {
    private final LogContext context;
    private final DurableMark mark;

    /// Everything below this offset is durable.
    private volatile long endOffset;

    /// Incremented by each truncation.
    private long generation;

    /// Recovery has made the log durable up to `endOffset`, which is the end of `last`.
    SyncProgress(LogContext context, @Nullable Segment last, long endOffset) {
        this.context = context;
        this.endOffset = endOffset;
        this.mark = new DurableMark(
                last == null
                        ? new DurableMark.Position(0, -1, 0, 0)
                        : new DurableMark.Position(0, last.baseOffset(), last.sizeBytes(), 0));
    }

    long endOffset() {
        return endOffset;
    }

    long generation() {
        return generation;
    }

    /// A task for the part of `state` that is not known to be durable. Any thread.
    LogSyncTask task(LogState state) {
        return LogSyncTask.of(context, state, endOffset, mark);
    }

    /// Returns false if the task brings no progress, or the log has been truncated since it was taken.
    boolean onSynced(LogSyncTask done, long logEndOffset) {
        long next = done.endOffset();
        if (done.end().generation() != generation || next <= endOffset) return false;
        Invariant.check(done.isDurable(), "offsets %d to %d would count as durable without a sync", endOffset, next);
        Invariant.check(next <= logEndOffset, "the durable end %d would be above the log end %d", next, logEndOffset);
        endOffset = next;
        return true;
    }

    /// Fsyncs on the calling thread, for rare cases. Returns the task to pass to [#onSynced]. A failure stops the
    /// process.
    LogSyncTask syncNow(LogState state) {
        LogSyncTask task = task(state);
        try {
            task.sync();
        } catch (IOException e) {
            throw failed(e);
        }
        return task;
    }

    private LogFailure failed(IOException cause) {
        context.services().onSyncFailed().accept(cause);
        return LogFailure.of("sync of " + context.id() + " failed", cause);
    }

    /// Invalidates running sync tasks and journal records before the files are truncated.
    void beforeTruncation() throws IOException {
        mark.onTruncation(++generation);
        beforeSwap();
    }

    /// Ensures that no journal record of this log is replayed after its files are replaced.
    void beforeSwap() throws IOException {
        context.services().journal().forget(mark);
    }

    /// The log has been truncated to `newEndOffset`.
    void onTruncated(long newEndOffset) {
        endOffset = Math.min(endOffset, newEndOffset);
    }

    /// The log is empty and starts at `offset`.
    void restartAt(long offset) {
        endOffset = offset;
    }

    /// Call before closing, because whoever opens the log next may truncate it.
    void release() {
        try {
            beforeTruncation();
        } catch (IOException e) {
            throw failed(e);
        }
    }
}
