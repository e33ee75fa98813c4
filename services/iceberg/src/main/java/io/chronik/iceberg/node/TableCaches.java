package io.chronik.iceberg.node;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.api.ServiceCluster;
import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.extension.ExtensionService;
import io.chronik.host.isolation.Causes;
import io.chronik.host.lane.Interruptible;
import io.chronik.iceberg.cache.CachedTable;
import io.chronik.iceberg.commit.CommitContext;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.SpaceLimits;
import io.chronik.log.space.SpaceUse;
import io.chronik.log.space.SpaceUser;
import io.chronik.log.space.Writer;
import io.chronik.metadata.ClusterImage;
import io.chronik.protocol.Failure;
import io.chronik.protocol.extension.Extension;
import io.chronik.sql.copies.node.ParquetCopies;
import io.chronik.sql.copies.query.IcebergFiles;
import io.chronik.sql.process.OwnFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells the child of a query which files of a table it may read. The first request for a topic starts a virtual thread
/// that caches them, until the table is disabled or no longer queried. Thread-safe.
public final class TableCaches implements ExtensionService<IcebergFiles.Request, IcebergFiles>, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TableCaches.class);

    /// Long enough for a daily report.
    private static final long IDLE_NS = TimeUnit.HOURS.toNanos(25);

    private static final long MIN_PAUSE_MS = 1_000;
    private static final long MAX_PAUSE_MS = 60_000;

    /// Then the files go, because the table may have been purged meanwhile.
    private static final int MAX_FAILURES = 30;

    private final ServiceCluster cluster;
    private final CommitContext node;
    private final TableLogs leaders;
    private final DiskSpace space;
    private final Path directory;

    /// One refresh at a time leaves the child's other slots to commits.
    private final ReentrantLock turn = new ReentrantLock(true);

    /// Keyed by topic id.
    private final Map<Uuid, Refresher> refreshers = new ConcurrentHashMap<>();

    private volatile boolean isClosed;

    /// Deletes the files of an earlier run.
    TableCaches(ServiceCluster cluster, CommitContext node, TableLogs leaders) {
        this.cluster = cluster;
        this.node = node;
        this.leaders = leaders;
        directory = cluster.node()
                .config()
                .storage()
                .directory()
                .resolve(IcebergFiles.DIRECTORY)
                .toAbsolutePath();
        Utils.closeQuietly(() -> Utils.delete(directory.toFile()), "the cached files of Iceberg tables");
        space = cluster.replicas().space();
        space.relief().register(SpaceUse.CACHES, new Relief());
    }

    @Override
    public Extension<IcebergFiles.Request, IcebergFiles> extension() {
        return IcebergFiles.EXTENSION;
    }

    @Override
    public void authorize(IcebergFiles.Request request, ClientPermissions permissions) {
        ParquetCopies.requireRead(cluster.metadata().image(), request.topicId(), permissions);
    }

    @Override
    public IcebergFiles handle(IcebergFiles.Request request, ClientPermissions permissions) {
        Uuid id = request.topicId();
        if (assignment(id).isEmpty()) return IcebergFiles.NONE;
        List<Integer> partitions = request.ranges().stream()
                .map(PartitionRange::partition)
                .distinct()
                .toList();
        return use(id).find(request, () -> leaders.logs(id, partitions).values());
    }

    @Override
    public List<AdminChange> changes(IcebergFiles.Request request, short errorCode) {
        return List.of();
    }

    @Override
    public void close() {
        List<Thread> threads;
        synchronized (this) {
            isClosed = true;
            threads = refreshers.values().stream().map(each -> each.thread).toList();
        }
        threads.forEach(Thread::interrupt);
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
        for (Thread thread : threads)
            Interruptible.await(() -> thread.join(Duration.ofNanos(deadlineNs - System.nanoTime())));
    }

    private synchronized CachedTable use(Uuid id) {
        Refresher refresher = refreshers.computeIfAbsent(id, Refresher::new);
        refresher.usedNs = System.nanoTime();
        if (refresher.thread.getState() == Thread.State.NEW) refresher.thread.start();
        return refresher.table;
    }

    private Optional<EnabledTopic> assignment(Uuid id) {
        ClusterImage image = cluster.metadata().image();
        return EnabledTopic.of(image, id)
                .filter(own -> !isClosed
                        && !own.settings().mode().equals(TableSettings.LATEST)
                        && ParquetCopies.usesIceberg(image, own.topic().name()));
    }

    /// The tables get equal shares of what the Parquet copies leave. Without room, new files only replace old ones.
    private long limitBytes(CachedTable table) {
        return Math.min(
                ParquetCopies.unusedCacheBytes(cluster.node().config(), space) / refreshers.size(),
                table.sizeBytes() + Math.max(0, space.roomBytes(Writer.CACHE)));
    }

    private final class Relief implements SpaceUser {
        @Override
        public long sizeBytes() {
            return OwnFiles.sizeBytes(OwnFiles.below(directory));
        }

        @Override
        public long yieldableBytes(SpaceLimits limits) {
            return OwnFiles.sizeBytes(OwnFiles.below(directory).filter(OwnFiles::isUnshared));
        }

        @Override
        public long minFreeBytes(SpaceLimits limits) {
            return limits.lowBytes();
        }

        @Override
        public void free(long bytes) {
            long leftBytes = bytes;
            for (Refresher each : refreshers.values()) leftBytes -= each.table.free(leftBytes);
            // What an earlier attempt to delete has left.
            if (leftBytes > 0) {
                var _ = OwnFiles.delete(OwnFiles.below(directory).toList(), leftBytes);
            }
        }
    }

    private final class Refresher {
        private final Uuid id;
        private final CachedTable table;
        private final Thread thread;
        private volatile long usedNs;
        private int failures;

        Refresher(Uuid id) {
            this.id = id;
            table = new CachedTable(node, directory.resolve(id.toString()));
            thread = Thread.ofVirtual()
                    .name("chronik-iceberg-cache")
                    .unstarted(() -> cluster.node().guard().run(this::run));
        }

        private void run() {
            try {
                for (var own = assignment(id);
                        own.isPresent() && System.nanoTime() - usedNs < IDLE_NS;
                        own = assignment(id)) {
                    refresh(own.get().topic(), own.get().settings().table());
                    Thread.sleep(Math.min(
                            MAX_PAUSE_MS, Math.max(own.get().settings().intervalMs(), (1 + failures) * MIN_PAUSE_MS)));
                }
            } catch (InterruptedException _) {
                // The node is shutting down.
            } finally {
                Utils.closeQuietly(table::clear, "the cached files of an Iceberg table");
                refreshers.remove(id);
            }
        }

        private void refresh(ScannedTopic topic, String name) throws InterruptedException {
            turn.lockInterruptibly();
            try {
                // It needs all leaders, or an election would evict its partition's files.
                table.refresh(
                        topic,
                        name,
                        () -> leaders.allLogs(id)
                                .orElseThrow(() -> new Failure("the leader of a partition does not respond")),
                        () -> limitBytes(table));
                failures = 0;
            } catch (IOException | RuntimeException e) {
                if (failures++ == 0 && !isClosed)
                    LOG.atWarn()
                            .addKeyValue("table", name)
                            .addKeyValue("reason", Causes.describe(e))
                            .log("cannot cache the files of an Iceberg table; queries read the log instead");
                if (failures == MAX_FAILURES) Utils.closeQuietly(table::clear, "the cached files of an Iceberg table");
            } finally {
                turn.unlock();
            }
        }
    }
}
