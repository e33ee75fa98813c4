package io.chronik.log;

import io.chronik.log.checkpoint.ClosedLogs;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.config.StateFormat;
import io.chronik.log.disk.BackgroundExecutor;
import io.chronik.log.disk.DirectorySync;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.DiskPacer;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.file.OpenFiles;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.file.Tails;
import io.chronik.log.segment.DamagedRanges;
import io.chronik.log.segment.IndexCache;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.sync.CommitJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.TopicIdPartition;

/// Opens a log that has a directory of its own, such as the metadata log. The owner may keep other files there.
/// There is no syncer and no commit journal: the owner makes appends durable with `task = log.syncTask()`,
/// `task.sync()` and `log.onSynced(task)`. After a failed fsync the log rejects appends.
public final class SingleLog {
    private SingleLog() {}

    /// Recovers the log or creates an empty one. `background` deletes files and writes checkpoints; the caller
    /// closes it after the log.
    public static PartitionLog open(
            Disk disk,
            Path directory,
            TopicIdPartition id,
            LogSettings settings,
            LogStoreOptions options,
            long nowMs,
            BackgroundExecutor background) {
        return open(
                disk,
                directory,
                id,
                settings,
                options,
                nowMs,
                background,
                new IndexCache(options.indexCacheBytes()),
                DiskPacer.none(),
                true);
    }

    static SegmentedLog open(
            Disk disk,
            Path directory,
            TopicIdPartition id,
            LogSettings settings,
            LogStoreOptions options,
            long nowMs,
            BackgroundExecutor background,
            IndexCache indexes,
            DiskPacer pacer,
            boolean logsDamage) {
        AtomicReference<Throwable> failure = new AtomicReference<>();
        try {
            LogServices services = new LogServices(
                    disk,
                    DiskSpace.unlimited(),
                    new OpenFiles(disk, options.maxOpenFiles(), sweep -> background.after(options.idleFileMs(), sweep)),
                    indexes,
                    new DirectorySync(disk, directory.resolveSibling("")),
                    ClosedLogs.none(disk, directory),
                    new AtomicReference<>(StateFormat.LEGACY),
                    background,
                    options,
                    false,
                    new CommitJournal(
                            disk,
                            directory,
                            DiskSpace.unlimited(),
                            options.withJournalHalfBytes(0),
                            background,
                            () -> 0,
                            failure,
                            _ -> {}),
                    Tails.none(disk, directory, background),
                    pacer,
                    failure,
                    cause -> failure.compareAndSet(null, cause));
            PartitionDirectory own = new PartitionDirectory(disk, services.partitions(), directory, id);
            return LogOpener.open(own, new DamagedRanges(id, logsDamage), services, settings, 0, nowMs, closed -> {});
        } catch (IOException e) {
            throw LogFailure.of("opening the log in " + directory, e);
        }
    }
}
