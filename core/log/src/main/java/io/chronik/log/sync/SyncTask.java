package io.chronik.log.sync;

import io.chronik.log.file.Tail;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One partition's share of a group commit: every byte that it wrote before the task was taken. A syncer thread
/// makes it durable in one of three ways, and then hands the task back to the partition's lane:
///
/// - by calling [#sync()];
/// - by a `syncfs` between [#beforeFileSystemSync()] and [#afterFileSystemSync()];
/// - by writing its [#journalPart()] to the commit journal.
public interface SyncTask {
    /// The offset (exclusive) up to which the log will be durable.
    long endOffset();

    /// How many of the log's bytes are neither durable nor in a write that has begun. With none, the task needs no I/O.
    long bytes();

    static long bytesOf(List<SyncTask> tasks) {
        long bytes = 0;
        for (SyncTask task : tasks) bytes += task.bytes();
        return bytes;
    }

    /// The tail that may hold bytes which the file does not have yet.
    @Nullable
    Tail tail();

    void sync() throws IOException;

    /// Gives the file system whatever it needs apart from the [#tail()]. Throws if an earlier fsync failed.
    void beforeFileSystemSync() throws IOException;

    /// All earlier writes are durable, including directory entries.
    void afterFileSystemSync();

    /// The bytes that the commit journal needs to make the whole task durable. Empty if the task cannot be
    /// journaled. The journal then calls [#onJournaled()].
    Optional<JournalPart> journalPart();

    /// A journal write with the part has begun, so the log's next task begins behind it.
    void onJournalWriteBegun();

    /// The part is durable in the journal.
    void onJournaled();

    /// The `syncfs` failed, so nothing may be assumed to be durable any more.
    void onSyncFailed(Throwable cause);
}
