package io.chronik.log;

import io.chronik.log.checkpoint.ClosedLogs;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.config.StateFormat;
import io.chronik.log.disk.DirectorySync;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.DiskPacer;
import io.chronik.log.disk.FsyncFailure;
import io.chronik.log.disk.RoutineExecutor;
import io.chronik.log.file.OpenFiles;
import io.chronik.log.file.Tails;
import io.chronik.log.segment.IndexCache;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.sync.CommitJournal;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/// What all logs of one data directory share.
///
/// @param space is asked before records are written
/// @param closedLogs the logs' state at the last clean shutdown
/// @param format the newest format that the metadata version allows
/// @param background runs the work that no lane may wait for, such as deleting files and writing checkpoints
/// @param foundDurable whether everything that the previous process wrote was made durable before any log was
///     opened
/// @param journal must be told before a log's files are truncated or replaced
/// @param failure the first fsync failure, after which no log of the directory accepts appends
/// @param onSyncFailed is told of that failure
record LogServices(
        Disk disk,
        DiskSpace space,
        OpenFiles openFiles,
        IndexCache indexes,
        DirectorySync partitions,
        ClosedLogs closedLogs,
        AtomicReference<StateFormat> format,
        RoutineExecutor background,
        LogStoreOptions options,
        boolean foundDurable,
        CommitJournal journal,
        Tails tails,
        DiskPacer pacer,
        AtomicReference<Throwable> failure,
        Consumer<Throwable> onSyncFailed) {
    /// Reports an fsync that failed outside a group commit. Nobody else would report it: the caller only sees a
    /// failed operation, and retries.
    void reportFsyncFailure(Exception cause) {
        if (!(cause instanceof FsyncFailure)) return;
        failure.compareAndSet(null, cause);
        onSyncFailed.accept(cause);
    }
}
