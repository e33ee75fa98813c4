package io.chronik.log;

import io.chronik.log.checkpoint.ClosedLogs;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.disk.DirectorySync;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.DiskSpace;
import io.chronik.log.disk.FsyncFailure;
import io.chronik.log.file.DirectTails;
import io.chronik.log.file.OpenFiles;
import io.chronik.log.segment.IndexCache;
import io.chronik.log.sync.CommitJournal;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/// What all logs of one directory share. `closedLogs` is what the last clean stop left. `background` runs what no event
/// may wait for: unlinking, checkpoints.
/// `foundDurable`: all that the last process left was made durable before any log is opened. `failure` holds the first
/// failed sync, after which no log of the directory accepts appends; `onSyncFailed` is told about it. `journal`
/// is told before files of a log are cut or replaced. `room` is asked before records are written.
record LogServices(
        Disk disk,
        DiskSpace room,
        OpenFiles openFiles,
        IndexCache indexes,
        DirectorySync partitions,
        ClosedLogs closedLogs,
        Executor background,
        LogStoreOptions options,
        boolean foundDurable,
        CommitJournal journal,
        DirectTails tails,
        AtomicReference<Throwable> failure,
        Consumer<Throwable> onSyncFailed) {
    /// A sync that failed outside of the syncer's rounds: nobody else would tell, since its caller sees a log that
    /// refuses, and tries again.
    void tellOfFailedSync(Exception cause) {
        if (!(cause instanceof FsyncFailure)) return;
        failure.compareAndSet(null, cause);
        onSyncFailed.accept(cause);
    }
}
