package io.chronik.log;

import io.chronik.base.Invariant;
import io.chronik.log.batch.BatchHeader;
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
import io.chronik.log.file.TailLimits;
import io.chronik.log.file.Tails;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.IndexCache;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.sync.CommitJournal;
import io.chronik.log.sync.JournalReplay;
import io.chronik.log.sync.SyncTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/// Logs on some disk without threads: background work runs at once, syncs when a test asks for them.
public final class TestLogs {
    public static final TopicIdPartition ID = new TopicIdPartition(new Uuid(7, 7), new TopicPartition("orders", 3));

    private final Disk disk;
    private final Path dataDir;
    public final AtomicReference<Throwable> failure = new AtomicReference<>();
    public final List<Throwable> syncFailures = new ArrayList<>();
    private boolean foundDurable;
    private long sessions;
    private TailLimits tailLimits = TailLimits.NONE;
    private final Queue<Runnable> tailWork = new ConcurrentLinkedQueue<>();
    private DiskPacer pacer = DiskPacer.none();
    private LogServices services;

    /// Writes checkpoints and deletes files.
    public Executor background = Runnable::run;

    /// Where the commit journal has its files synced: at once, unless a test wants to choose.
    private BackgroundExecutor journalBackground = new AtOnce();

    public TestLogs(Disk disk, Path dataDir) {
        this.disk = disk;
        this.dataDir = dataDir;
        this.services = services(LogStoreOptions.defaults());
    }

    private LogServices services(LogStoreOptions options) {
        DiskSpace room = room();
        tailWork.clear();
        return new LogServices(
                disk,
                room,
                new OpenFiles(disk, options.maxOpenFiles(), sweep -> {}),
                new IndexCache(options.indexCacheBytes()),
                new DirectorySync(disk, dataDir.resolve("partitions")),
                readClosedLogs(),
                new AtomicReference<>(StateFormat.CURRENT),
                task -> background.execute(task),
                options,
                foundDurable,
                new CommitJournal(
                        disk, dataDir, room, options, journalBackground, () -> ++sessions, failure, this::onSyncFailed),
                new Tails(disk, dataDir, room, tailLimits, new WhenAsked(), failure, this::onSyncFailed),
                pacer,
                failure,
                this::onSyncFailed);
    }

    private final class WhenAsked implements BackgroundExecutor {
        @Override
        public void execute(Runnable task) {
            tailWork.add(task);
        }

        @Override
        public void after(long delayMs, Runnable task) {
            tailWork.add(task);
        }

        @Override
        public void close() {}
    }

    private void onSyncFailed(Throwable cause) {
        if (Invariant.violationIn(cause).isPresent()) throw new AssertionError(cause);
        syncFailures.add(cause);
    }

    private DiskSpace room() {
        return DiskSpace.of(disk, dataDir);
    }

    private ClosedLogs readClosedLogs() {
        try {
            return ClosedLogs.open(disk, dataDir);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The defaults but for these.
    static LogStoreOptions options(long checkpointBytes, long idleFileMs) {
        return options(checkpointBytes, idleFileMs, LogStoreOptions.defaults().compactionKeys());
    }

    /// The defaults, with a compaction that maps at most `keys` keys.
    public static LogStoreOptions compacting(int keys) {
        LogStoreOptions d = LogStoreOptions.defaults();
        return options(d.checkpointBytes(), d.idleFileMs(), keys);
    }

    private static LogStoreOptions options(long checkpointBytes, long idleFileMs, int compactionKeys) {
        LogStoreOptions d = LogStoreOptions.defaults();
        return new LogStoreOptions(
                d.maxOpenFiles(),
                d.indexCacheBytes(),
                d.producerIdExpirationMs(),
                d.maxProducersPerPartition(),
                d.syncThreads(),
                d.recoveryThreads(),
                checkpointBytes,
                d.quarantineMs(),
                idleFileMs,
                d.journalHalfBytes(),
                compactionKeys,
                d.tails());
    }

    public TestLogs with(LogStoreOptions options) {
        services = services(options);
        return this;
    }

    public TestLogs with(DiskPacer newPacer) {
        pacer = newPacer;
        return with(services.options());
    }

    public TestLogs with(BackgroundExecutor background) {
        journalBackground = background;
        return this;
    }

    /// From the next process on.
    public TestLogs with(TailLimits limits) {
        tailLimits = limits;
        return this;
    }

    /// Runs what the tails have asked for: allocating their memory, a sweep, and writing.
    public void runTailWork() {
        for (int left = tailWork.size(); left > 0; left--) tailWork.remove().run();
    }

    /// Whether what the last process left is made durable with one call before logs are opened.
    public void syncBeforeOpen(boolean wanted) {
        foundDurable = wanted;
    }

    public CommitJournal journal() {
        return services.journal();
    }

    public ClosedLogs closedLogs() {
        return services.closedLogs();
    }

    public DiskSpace space() {
        return services.space();
    }

    public Tails tails() {
        return services.tails();
    }

    public OpenFiles openFiles() {
        return services.openFiles();
    }

    LogServices services() {
        return services;
    }

    /// Opens as a new process would: nothing is known but what is on disk.
    public PartitionLog open(LogSettings settings) {
        try {
            begin();
            return open(ID, settings);
        } catch (IOException e) {
            throw LogFailure.of("open", e);
        }
    }

    /// As a new process, before it opens logs.
    public void begin() throws IOException {
        services = services(services.options());
        JournalReplay.End end = JournalReplay.run(
                disk, dataDir.resolve(CommitJournal.FILE), dataDir.resolve("partitions"), !foundDurable);
        if (foundDurable) disk.fileSystemSync(dataDir).orElseThrow().sync();
        services.journal().forgetReplayed(end);
    }

    public PartitionLog open(TopicIdPartition id, LogSettings settings) throws IOException {
        return LogOpener.open(id, services, settings, 0, 5_000, log -> {});
    }

    /// A clean stop of the log, which was opened last.
    public void stop(PartitionLog log) throws IOException {
        log.close();
        services.closedLogs().write();
    }

    public static void sync(PartitionLog log) throws IOException {
        SyncTask task = log.syncTask();
        task.sync();
        log.onSynced(task);
    }

    public Path directory() {
        return dataDir.resolve("partitions").resolve(PartitionDirectory.name(ID.topicId(), ID.partition()));
    }

    public PartitionDirectory partitionDirectory() throws IOException {
        return new PartitionDirectory(disk, services.partitions(), directory(), ID);
    }

    public Path segment(long baseOffset) {
        return directory().resolve(String.format(java.util.Locale.ROOT, "%020d.log", baseOffset));
    }

    /// `offset=value` of everything from `offset` to the end, slice by slice.
    public static List<String> readAll(LogView view, long offset) throws IOException {
        List<String> values = new ArrayList<>();
        long next = offset;
        while (next < view.endOffset()) {
            try (LogSlice slice = view.read(next, Long.MAX_VALUE, 1 << 20, true)) {
                if (slice.sizeBytes() == 0) break;
                var bytes = slice.copy();
                values.addAll(Batches.values(bytes));
                int at = 0;
                int last = 0;
                while (at < bytes.limit()) {
                    last = at;
                    at += (int) BatchHeader.sizeBytes(bytes, at);
                }
                next = BatchHeader.lastOffset(bytes, last) + 1;
            }
        }
        return values;
    }
}
