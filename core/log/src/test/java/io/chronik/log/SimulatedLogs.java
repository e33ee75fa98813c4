package io.chronik.log;

import io.chronik.base.Invariant;
import io.chronik.log.checkpoint.CleanShutdown;
import io.chronik.log.checkpoint.ClosedLogs;
import io.chronik.log.checkpoint.HighWatermarks;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.config.StateFormat;
import io.chronik.log.config.TailOptions;
import io.chronik.log.disk.DirectorySync;
import io.chronik.log.disk.DiskPacer;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.disk.SystemError;
import io.chronik.log.file.OpenFiles;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.file.StoredPartition;
import io.chronik.log.file.TailLimits;
import io.chronik.log.file.Tails;
import io.chronik.log.segment.IndexCache;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.sync.AdaptiveSync;
import io.chronik.log.sync.CommitJournal;
import io.chronik.log.sync.JournalReplay;
import io.chronik.log.sync.SyncTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicIdPartition;

/// A log directory as [FileLogStore] has it, without threads: for a process of a simulated cluster, which decides
/// when background work runs and when a group commit takes place.
public final class SimulatedLogs {
    private static final String PARTITIONS = "partitions";
    private static final String QUARANTINE = "quarantine";

    /// Tails are swept after this many group commits rather than by a timer, so they add no events to a seed.
    private static final int SYNCS_PER_SWEEP = 16;

    private final SimulatedDisk disk;
    private final Path dataDir;
    private final CommitJournal journal;
    private final LogServices services;
    private final HighWatermarks highWatermarks;
    private Runnable afterSyncFailure = () -> {};
    private final ClosedPartitions closed;
    private final CleanShutdown cleanShutdown;
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final Queue<Runnable> sweeps = new ArrayDeque<>();
    private int syncs;

    /// Where what no event may wait for runs.
    public interface Background {
        void execute(Runnable task);

        void after(long delayMs, Runnable task);
    }

    /// How a group commit becomes durable.
    public enum Round {
        EACH_FILE,
        FILE_SYSTEM,
        JOURNAL
    }

    private SimulatedLogs(
            SimulatedDisk disk, Path dataDir, LogStoreOptions options, Background background, LongSupplier sessionIds)
            throws IOException {
        this.disk = disk;
        this.dataDir = dataDir;
        this.cleanShutdown = new CleanShutdown(disk, dataDir);
        Path partitions = dataDir.resolve(PARTITIONS);
        disk.createDirectories(partitions);
        disk.createDirectories(dataDir.resolve(QUARANTINE));
        disk.syncDirectory(dataDir);
        DiskSpace space = DiskSpace.of(disk, dataDir);
        this.journal = new CommitJournal(
                disk,
                dataDir,
                space,
                options,
                // Files are synced at once, as nobody could run that while a log waits for it.
                new AtOnce(background::after),
                sessionIds,
                failure,
                this::onSyncFailed);
        JournalReplay.End end = JournalReplay.run(disk, dataDir.resolve(CommitJournal.FILE), partitions, false);
        disk.fileSystemSync(dataDir).orElseThrow().sync();
        journal.forgetReplayed(end);
        this.services = new LogServices(
                disk,
                space,
                new OpenFiles(disk, options.maxOpenFiles(), sweep -> background.after(options.idleFileMs(), sweep)),
                new IndexCache(options.indexCacheBytes()),
                new DirectorySync(disk, partitions),
                ClosedLogs.open(disk, dataDir),
                new AtomicReference<>(StateFormat.LEGACY),
                background::execute,
                options,
                true,
                journal,
                tails(options.tails()),
                DiskPacer.none(),
                failure,
                this::onSyncFailed);
        this.highWatermarks = HighWatermarks.open(disk, dataDir);
        this.closed = new ClosedPartitions(services, highWatermarks);
    }

    private Tails tails(TailOptions options) {
        int block = SimulatedDirectWrites.SECTOR_BYTES;
        TailLimits limits =
                new TailLimits(options.memoryBytes(), 8, options.directWrites(), block, 2 * block, 4 * block, 2, 0, 0);
        AtOnce background = new AtOnce((_, sweep) -> sweeps.add(sweep));
        return new Tails(disk, dataDir, DiskSpace.unlimited(), limits, background, failure, this::onSyncFailed);
    }

    /// Takes the directory as a new process does after any end of the one before.
    public static SimulatedLogs open(
            SimulatedDisk disk, Path dataDir, LogStoreOptions options, Background background, LongSupplier sessionIds) {
        try {
            disk.createDirectories(dataDir);
            return new SimulatedLogs(disk, dataDir, options, background, sessionIds);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Nothing is acknowledged any more. A violated invariant fails the seed.
    public void onSyncFailed(Throwable cause) {
        if (Invariant.violationIn(cause).isPresent()) throw new AssertionError(cause);
        failure.compareAndSet(null, cause);
        afterSyncFailure.run();
    }

    public void whenSyncFails(Runnable action) {
        afterSyncFailure = action;
    }

    public PartitionLog openOrCreate(TopicIdPartition id, LogSettings settings, long nowMs) {
        try {
            highWatermarks.beforeOpening(id.topicId(), id.partition());
            return LogOpener.open(id, services, settings, writtenHighWatermark(id), nowMs, _ -> {});
        } catch (IOException e) {
            throw LogFailure.of("opening " + id, e);
        }
    }

    /// Makes `tasks` durable, in this way as far as it can be had.
    public void sync(List<SyncTask> tasks, Round round) throws IOException {
        if (++syncs % SYNCS_PER_SWEEP == 0 && !sweeps.isEmpty()) sweeps.remove().run();
        List<SyncTask> others = round == Round.JOURNAL && journal.isReady() ? journal.sync(tasks) : tasks;
        if (others.isEmpty()) return;
        if (round == Round.FILE_SYSTEM) {
            AdaptiveSync.syncTogether(disk.fileSystemSync(dataDir).orElseThrow(), others);
        } else {
            for (SyncTask task : others) task.sync();
        }
    }

    public Tails.Usage tailUsage() {
        return services.tails().usage();
    }

    public void useNewestFormats() {
        journal.useSectors();
    }

    public CleanShutdown cleanShutdown() {
        return cleanShutdown;
    }

    public ClosedPartitions closed() {
        return closed;
    }

    public long highWatermark(PartitionLog log) {
        TopicIdPartition id = log.id();
        long known = highWatermarks.of(id.topicId(), id.partition());
        return Math.max(log.view().startOffset(), Math.min(known, log.view().endOffset()));
    }

    public void noteHighWatermark(TopicIdPartition id, long highWatermark) {
        highWatermarks.note(id.topicId(), id.partition(), highWatermark);
    }

    public long writtenHighWatermark(TopicIdPartition id) {
        return highWatermarks.of(id.topicId(), id.partition());
    }

    public void forgetHighWatermark(TopicIdPartition id) {
        try {
            highWatermarks.forget(id.topicId(), id.partition());
        } catch (IOException e) {
            throw LogFailure.of("removing the high watermark of " + id, e);
        }
    }

    public void dropHighWatermark(TopicIdPartition id) {
        highWatermarks.drop(id.topicId(), id.partition());
    }

    public boolean exists(TopicIdPartition id) {
        return disk.exists(
                services.partitions().directory().resolve(PartitionDirectory.name(id.topicId(), id.partition())));
    }

    public void writeHighWatermarks() {
        try {
            highWatermarks.write();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public List<StoredPartition> stored() {
        List<StoredPartition> stored = new ArrayList<>();
        for (String name : disk.list(services.partitions().directory())) {
            PartitionDirectory.identify(name).ifPresent(stored::add);
        }
        return stored;
    }

    public Quarantine quarantine() {
        return new Quarantine(services, highWatermarks);
    }

    public DiskSpace space() {
        return services.space();
    }

    /// A clean stop, after all logs were closed.
    public void close() {
        journal.close();
        try {
            highWatermarks.write();
            services.closedLogs().write();
            cleanShutdown.write();
        } catch (IOException e) {
            if (!SystemError.isDiskFull(e)) throw new UncheckedIOException(e);
        }
    }

    /// Where the segments of a partition are.
    public static Path directory(Path dataDir, TopicIdPartition id) {
        return dataDir.resolve(PARTITIONS).resolve(PartitionDirectory.name(id.topicId(), id.partition()));
    }

    public void useCurrentStateFormat() {
        services.format().set(StateFormat.CURRENT);
    }
}
