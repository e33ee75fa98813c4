package io.chronik.log;

import io.chronik.log.checkpoint.CleanShutdown;
import io.chronik.log.checkpoint.ClosedLogs;
import io.chronik.log.checkpoint.HighWatermarks;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.config.StateFormat;
import io.chronik.log.disk.BackgroundExecutor;
import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.disk.CheckpointFile.Sync;
import io.chronik.log.disk.DirectorySync;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.DiskPacer;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.file.OpenFiles;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.file.PartitionsVolume;
import io.chronik.log.file.StoredPartition;
import io.chronik.log.file.TailLimits;
import io.chronik.log.file.Tails;
import io.chronik.log.segment.IndexCache;
import io.chronik.log.segment.LogDamaged;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.sync.AdaptiveSync;
import io.chronik.log.sync.CommitJournal;
import io.chronik.log.sync.DiskSyncer;
import io.chronik.log.sync.JournalReplay;
import io.chronik.log.sync.JournaledSync;
import io.chronik.log.sync.ParallelSync;
import io.chronik.log.sync.RouteSetting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A [LogStore] on a [Disk]. It creates the services that the directory's logs share.
///
///     <dataDir>/lock                     held by the process that uses it
///     <dataDir>/directory.metadata       its identity
///     <dataDir>/clean-shutdown           present between a clean stop and the next start
///     <dataDir>/closed-logs              what the last clean stop knew about the logs
///     <dataDir>/high-watermarks          how far each partition was committed
///     <dataDir>/commit-journal           small appends of many logs, see CommitJournal
///     <dataDir>/partitions-volume        present if partitions/ is on another file system
///     <dataDir>/partitions/<topic uuid>-<partition>/
///     <dataDir>/quarantine/<since ms>-<topic uuid>-<partition>/
public final class FileLogStore implements LogStore {
    private static final Logger LOG = LoggerFactory.getLogger(FileLogStore.class);
    private static final String DIRECTORY_METADATA = "directory.metadata";

    /// From this number on, examining each partition's device takes noticeable time.
    private static final int MANY_PARTITIONS = 1_000;

    private final Disk disk;
    private final Path dataDir;
    private final AutoCloseable lock;
    private final Uuid directoryId;
    private final BackgroundExecutor background;
    private final DiskSyncer syncer;
    private final RouteSetting route;
    private final LogServices services;
    private final Semaphore recoveries;
    private final HighWatermarks highWatermarks;
    private final ClosedPartitions closed;
    private final Quarantine quarantine;
    private final CleanShutdown cleanShutdown;
    private final Set<PartitionLog> open = ConcurrentHashMap.newKeySet();

    private FileLogStore(
            Disk disk,
            Path dataDir,
            AutoCloseable lock,
            LogStoreOptions options,
            DiskSyncer.Listener listener,
            LogThreads threads,
            LongSupplier sessionIds)
            throws IOException {
        this.disk = disk;
        this.dataDir = dataDir;
        this.lock = lock;
        this.cleanShutdown = new CleanShutdown(disk, dataDir);
        this.directoryId = readOrCreateId();
        Path partitions = dataDir.resolve(PartitionDirectory.PARENT);
        disk.createDirectories(partitions);
        PartitionsVolume.check(disk, dataDir, partitions);
        disk.createDirectories(dataDir.resolve(PartitionDirectory.QUARANTINE));
        disk.syncDirectory(dataDir);
        this.background = threads.background("log-background");
        this.recoveries = new Semaphore(options.recoveryThreads());
        this.highWatermarks = HighWatermarks.open(disk, dataDir);
        AtomicReference<Throwable> failure = new AtomicReference<>();
        DiskSpace space = DiskSpace.of(disk, dataDir);
        CommitJournal journal = new CommitJournal(
                disk,
                dataDir,
                space,
                options,
                threads.background("log-journal"),
                sessionIds,
                failure,
                listener::onSyncFailed);
        boolean foundDurable = cleanShutdown.wasFound() || recoverFiles(journal);
        space.watchFailedAppends(listener::onAppendFailed);
        Tails tails = new Tails(
                disk,
                dataDir,
                space,
                TailLimits.of(options),
                threads.background("log-tails"),
                failure,
                listener::onSyncFailed);
        this.services = new LogServices(
                disk,
                space,
                new OpenFiles(disk, options.maxOpenFiles(), sweep -> background.after(options.idleFileMs(), sweep)),
                new IndexCache(options.indexCacheBytes()),
                new DirectorySync(disk, partitions),
                ClosedLogs.open(disk, dataDir),
                new AtomicReference<>(StateFormat.LEGACY),
                background,
                options,
                foundDurable,
                journal,
                tails,
                new DiskPacer(disk::readBytes, System::nanoTime),
                failure,
                listener::onSyncFailed);
        this.closed = new ClosedPartitions(services, highWatermarks);
        this.quarantine = new Quarantine(services, highWatermarks);
        this.route = new RouteSetting(listener::onRouted);
        this.syncer = threads.syncer(
                new JournaledSync(
                        journal,
                        new AdaptiveSync(
                                disk,
                                partitions,
                                new ParallelSync(
                                        options.syncThreads(),
                                        Thread.ofPlatform()
                                                .name("log-sync-", 0)
                                                .daemon()
                                                .factory()),
                                route),
                        route,
                        services.pacer(),
                        System::nanoTime),
                listener);
        List<String> names = disk.list(partitions);
        if (cleanShutdown.wasFound() && names.size() >= MANY_PARTITIONS)
            background.execute(() -> examineDevices(partitions));
        removeDeleted(partitions, names);
    }

    /// Locks the directory for this process, and creates it if it is missing. Throws [LogFailure], without having
    /// changed anything, if another process uses it or it is not writable. `listener` is called on the syncer's
    /// threads.
    public static FileLogStore open(Disk disk, Path dataDir, LogStoreOptions options, DiskSyncer.Listener listener) {
        return open(
                disk,
                dataDir,
                options,
                listener,
                LogThreads.ofPlatform(),
                () -> ThreadLocalRandom.current().nextLong());
    }

    /// Opens the directory with the given threads. `sessionIds` returns numbers for the commit journal that no
    /// other process start has used.
    public static FileLogStore open(
            Disk disk,
            Path dataDir,
            LogStoreOptions options,
            DiskSyncer.Listener listener,
            LogThreads threads,
            LongSupplier sessionIds) {
        try {
            disk.createDirectories(dataDir);
            AutoCloseable lock = disk.lock(dataDir.resolve("lock"));
            return new FileLogStore(disk, dataDir, lock, options, listener, threads, sessionIds);
        } catch (IOException e) {
            throw LogFailure.of("log directory " + dataDir + " cannot be used", e);
        }
    }

    /// After a crash, replays the commit journal and makes what the dead process left in the page cache durable
    /// with one `syncfs`. Returns false if there is no `syncfs`, in which case each log's recovery fsyncs its own
    /// files.
    private boolean recoverFiles(CommitJournal journal) throws IOException {
        Path partitions = dataDir.resolve(PartitionDirectory.PARENT);
        boolean empty = disk.list(partitions).isEmpty();
        Optional<Disk.FileSystemSync> fileSystem = empty ? Optional.empty() : disk.fileSystemSync(partitions);
        JournalReplay.End end =
                JournalReplay.run(disk, dataDir.resolve(CommitJournal.FILE), partitions, fileSystem.isEmpty());
        if (fileSystem.isPresent()) {
            try (Disk.FileSystemSync all = fileSystem.get()) {
                all.sync();
            }
        }
        journal.forgetReplayed(end);
        return empty || fileSystem.isPresent();
    }

    private Uuid readOrCreateId() throws IOException {
        CheckpointFile file = new CheckpointFile(disk, dataDir.resolve(DIRECTORY_METADATA));
        Optional<List<String>> lines = file.read();
        if (lines.isPresent()) return Uuid.fromString(lines.get().getFirst());
        // Nothing stored refers to this id, so a damaged one is replaced.
        Uuid created = Uuid.randomUuid();
        file.write(List.of(created.toString()), Sync.BEFORE_RENAME);
        return created;
    }

    /// Without a recovery, the first large group commit would have to wait for this.
    private void examineDevices(Path partitions) {
        try {
            Optional<Disk.FileSystemSync> fileSystem = disk.fileSystemSync(partitions);
            if (fileSystem.isPresent()) fileSystem.get().close();
        } catch (IOException e) {
            LOG.atDebug().setCause(e).log("could not examine the devices of the partitions");
        }
    }

    private void removeDeleted(Path partitions, List<String> names) {
        for (String name : names) {
            if (!name.endsWith(PartitionDirectory.DELETED_SUFFIX)) continue;
            background.execute(() -> deleteTree(partitions.resolve(name)));
        }
    }

    @Override
    public List<StoredPartition> stored() {
        try {
            Path partitions = services.partitions().directory();
            List<StoredPartition> stored = new ArrayList<>();
            for (String name : disk.list(partitions)) {
                if (name.endsWith(PartitionDirectory.DELETED_SUFFIX)) continue;
                PartitionDirectory.identify(name).ifPresent(stored::add);
            }
            return List.copyOf(stored);
        } catch (IOException e) {
            throw LogFailure.of("listing " + dataDir, e);
        }
    }

    @Override
    public long storedModifiedMs() {
        try {
            return disk.modifiedMs(services.partitions().directory());
        } catch (IOException unknown) {
            return 0;
        }
    }

    @Override
    public PartitionLog openOrCreate(TopicIdPartition id, LogSettings settings, long nowMs) {
        recoveries.acquireUninterruptibly();
        try {
            highWatermarks.beforeOpening(id.topicId(), id.partition());
            PartitionLog log = LogOpener.open(id, services, settings, writtenHighWatermark(id), nowMs, open::remove);
            open.add(log);
            return log;
        } catch (IOException | LogDamaged e) {
            throw LogFailure.of("opening " + id, e);
        } finally {
            recoveries.release();
        }
    }

    @Override
    public Quarantine quarantine() {
        return quarantine;
    }

    @Override
    public CleanShutdown cleanShutdown() {
        return cleanShutdown;
    }

    @Override
    public ClosedPartitions closed() {
        return closed;
    }

    @Override
    public long highWatermark(PartitionLog log) {
        TopicIdPartition id = log.id();
        long known = highWatermarks.of(id.topicId(), id.partition());
        return Math.max(log.view().startOffset(), Math.min(known, log.view().endOffset()));
    }

    @Override
    public long writtenHighWatermark(TopicIdPartition id) {
        return highWatermarks.of(id.topicId(), id.partition());
    }

    @Override
    public void forgetHighWatermark(TopicIdPartition id) {
        try {
            highWatermarks.forget(id.topicId(), id.partition());
        } catch (IOException e) {
            throw LogFailure.of("removing the high watermark of " + id, e);
        }
    }

    @Override
    public void dropHighWatermark(TopicIdPartition id) {
        highWatermarks.drop(id.topicId(), id.partition());
    }

    @Override
    public boolean exists(TopicIdPartition id) {
        String name = PartitionDirectory.name(id.topicId(), id.partition());
        try {
            return disk.exists(services.partitions().directory().resolve(name));
        } catch (IOException e) {
            throw LogFailure.of("looking for " + name, e);
        }
    }

    @Override
    public void noteHighWatermark(TopicIdPartition id, long highWatermark) {
        highWatermarks.note(id.topicId(), id.partition(), highWatermark);
    }

    @Override
    public void writeHighWatermarks() {
        try {
            highWatermarks.write();
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("directory", dataDir)
                    .setCause(e)
                    .log("could not write the high watermark checkpoint");
        }
    }

    private void deleteTree(Path directory) {
        try {
            PartitionDirectory.deleteTree(disk, directory);
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("directory", directory).setCause(e).log("could not delete a directory");
        }
    }

    @Override
    public DiskSyncer syncer() {
        return syncer;
    }

    @Override
    public Uuid directoryId() {
        return directoryId;
    }

    @Override
    public DiskSpace space() {
        return services.space();
    }

    @Override
    public Tails.Usage tailUsage() {
        return services.tails().usage();
    }

    @Override
    public void useNewestFormats() {
        services.journal().useSectors();
    }

    @Override
    public void allowOverlappedCommits() {
        services.journal().allowOverlap();
    }

    @Override
    public void useCurrentStateFormat() {
        services.format().set(StateFormat.CURRENT);
    }

    public RouteSetting commitRoute() {
        return route;
    }

    int openFileCount() {
        return services.openFiles().count();
    }

    @Override
    public void close() {
        syncer.close();
        services.tails().close();
        background.close();
        writeHighWatermarks();
        try {
            if (services.failure().get() == null) services.closedLogs().write();
            if (services.failure().get() == null && open.isEmpty()) cleanShutdown.write();
            lock.close();
        } catch (Exception e) {
            LOG.atWarn()
                    .addKeyValue("directory", dataDir)
                    .setCause(e)
                    .log("could not close the data directory cleanly; the next start runs recovery");
        }
    }
}
