package io.chronik.log;

import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogState;
import io.chronik.log.segment.Segment;
import io.chronik.log.sync.DurableMark;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// How far a log is synced, as its owner knows it. Whoever syncs is told here before files change. On the owner's lane
/// but for [#task].
final class SyncProgress {
    private final LogContext home;
    private final DurableMark mark;

    /// Everything below was synced.
    private volatile long endOffset;

    /// Counts truncations.
    private long generation;

    /// Of a log that recovery has made durable up to `endOffset`, which is where `last` ends.
    SyncProgress(LogContext home, @Nullable Segment last, long endOffset) {
        this.home = home;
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

    /// To sync what `state` has and is not known to be synced. Any thread.
    LogSyncTask task(LogState state) {
        return LogSyncTask.of(home, state, endOffset, mark);
    }

    /// False when that says nothing new, or was about a log that has been cut since.
    boolean onSynced(LogSyncTask done) {
        if (done.end().generation() != generation || done.endOffset() <= endOffset) return false;
        endOffset = done.endOffset();
        return true;
    }

    /// On the caller's thread, for what is rare. Returns what [#onSynced] is to be told. A failure ends the process.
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
        home.services().onSyncFailed().accept(cause);
        return LogFailure.of("sync of " + home.id() + " failed", cause);
    }

    /// Before files are cut.
    void beforeCut() throws IOException {
        mark.onTruncation(++generation);
        beforeSwap();
    }

    /// Before files are replaced: none of their bytes that were journaled is replayed after this.
    void beforeSwap() throws IOException {
        home.services().journal().forget(mark);
    }

    /// The log ends at `newEndOffset` now.
    void onCut(long newEndOffset) {
        endOffset = Math.min(endOffset, newEndOffset);
    }

    /// The log is empty and begins at `offset`.
    void restartAt(long offset) {
        endOffset = offset;
    }

    /// Before the files are left to whoever opens the log next, and may cut it.
    void leave() {
        try {
            beforeCut();
        } catch (IOException e) {
            throw failed(e);
        }
    }
}
