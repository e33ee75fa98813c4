package io.chronik.log.sync;

import io.chronik.log.config.SyncRoute;
import io.chronik.log.disk.Disk;
import io.chronik.log.file.Tail;
import io.chronik.log.file.TailWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Makes a group commit durable with one fsync per file, or with a single `syncfs` where that is available and
/// [SyncfsPolicy] expects it to be faster. Runs on the syncer thread.
public final class AdaptiveSync implements SyncStrategy {
    private final Disk disk;
    private final Path directory;
    private final ParallelSync each;
    private final RouteSetting setting;
    private final SyncfsPolicy policy = new SyncfsPolicy();

    /// Looked up by the first group commit that could use it, because linking the native call takes tens of
    /// milliseconds.
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private Optional<Disk.FileSystemSync> fileSystem = Optional.empty();

    private boolean looked;

    public AdaptiveSync(Disk disk, Path directory, ParallelSync each, RouteSetting setting) {
        this.setting = setting;
        this.disk = disk;
        this.directory = directory;
        this.each = each;
    }

    @Override
    public void sync(List<SyncTask> tasks) throws IOException {
        long bytes = SyncTask.bytesOf(tasks);
        boolean together = wantsSyncfs(tasks.size()) && fileSystem().isPresent();
        if (!together)
            setting.onImpossible(
                    SyncRoute.SYNCFS,
                    "Linux 5.17 with ext4, XFS or btrfs, and all partitions on one file system",
                    SyncRoute.SEGMENTS);
        setting.onTaken(together ? SyncRoute.SYNCFS : SyncRoute.SEGMENTS);
        long beginNs = System.nanoTime();
        if (together) {
            syncTogether(fileSystem().get(), tasks);
            policy.onTogether(tasks.size(), bytes, System.nanoTime() - beginNs);
        } else {
            each.sync(tasks);
            policy.onEach(tasks.size(), bytes, System.nanoTime() - beginNs);
        }
    }

    private boolean wantsSyncfs(int files) {
        return setting.is(SyncRoute.SYNCFS) || (!setting.is(SyncRoute.SEGMENTS) && policy.together(files));
    }

    private Optional<Disk.FileSystemSync> fileSystem() throws IOException {
        if (!looked) fileSystem = disk.fileSystemSync(directory);
        looked = true;
        return fileSystem;
    }

    public static void syncTogether(Disk.FileSystemSync fileSystem, List<SyncTask> tasks) throws IOException {
        try {
            List<Tail> tails = new ArrayList<>(tasks.size());
            for (SyncTask task : tasks) {
                task.beforeFileSystemSync();
                Tail tail = task.tail();
                if (tail != null) tails.add(tail);
            }
            Tail.writeAll(tails, TailWriter.Pace.AT_ONCE);
            fileSystem.sync();
        } catch (IOException | RuntimeException | Error e) {
            for (SyncTask task : tasks) task.onSyncFailed(e);
            throw e;
        }
        for (SyncTask task : tasks) task.afterFileSystemSync();
    }

    @Override
    public void close() {
        each.close();
        try {
            if (fileSystem.isPresent()) fileSystem.get().close();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
