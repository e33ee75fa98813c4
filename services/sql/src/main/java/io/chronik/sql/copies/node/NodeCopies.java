package io.chronik.sql.copies.node;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaLookup;
import io.chronik.admin.schema.SchemaLookups;
import io.chronik.api.ServiceCluster;
import io.chronik.api.ServingNode;
import io.chronik.api.client.Impersonation;
import io.chronik.host.config.NodeSettings;
import io.chronik.host.lane.Interruptible;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.SpaceUse;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.sql.copies.bucket.BucketLayout;
import io.chronik.sql.copies.bucket.TopicObjects;
import io.chronik.sql.copies.disk.TopicFiles;
import io.chronik.sql.copies.plan.CopyPlanner;
import io.chronik.sql.copies.plan.LeaderLog;
import io.chronik.sql.process.EngineProcesses;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// Runs the copiers of all topics on one thread, and deletes the copies of topics that no longer want them. The thread
/// exists only while there is such work. Thread-safe.
final class NodeCopies implements AutoCloseable {
    static final String CACHE_BYTES = "chronik.sql.parquet.cache.bytes";
    private static final int DEFAULT_CACHE_PERCENT = 10;
    private static final long MAX_FILE_BYTES = 128 << 20;
    /// A time in multiples of the settling time. The child outlasts the shortest interval between two small files.
    private static final int CHILD_IDLE = 6;

    private static final int STUCK = 30;
    private static final long MAX_PAUSE_MS = 1_000;

    private final ServiceCluster cluster;
    private final EngineProcesses processes;
    private final Path sqlDirectory;
    private final ChildWriter writer;
    private final CopyContext context;
    private final Map<Uuid, TopicCopier> copiers = new ConcurrentHashMap<>();
    private final Failures<String> rounds;
    private final Failures<Path> deletions;

    // Guarded by this object's monitor.
    private @Nullable Thread thread;
    private boolean hasNews;
    private boolean isClosed;

    NodeCopies(ServingNode serving, EngineProcesses processes) {
        cluster = serving.cluster();
        this.processes = processes;
        sqlDirectory = processes.directory();
        writer = new ChildWriter(cluster, processes);
        NodeSettings settings = serving.config().settings();
        boolean hasStore =
                !settings.set().getOrDefault("chronik.storage.url", "").isBlank();
        DiskSpace space = cluster.replicas().space();
        CopyCache cache = new CopyCache(cacheBytes(settings, space), space);
        context = new CopyContext(
                new ClusterLeadership(cluster, () -> serving.obstacle().get().isEmpty()),
                writer,
                this::outdatedLookups,
                hasStore ? cluster.replicas().clusterStore().map(store -> store) : Optional.empty(),
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                settings.longNumber("chronik.sql.parquet.settle.ms"),
                processes.room().maxPieceBytes(CopyCache.FILE_BYTES_PER_LOG_BYTE * MAX_FILE_BYTES)
                        / CopyCache.FILE_BYTES_PER_LOG_BYTE,
                cache,
                processes.room(),
                new CopyContext.Counters());
        Runnable count = context.counters().failures()::increment;
        rounds = new Failures<>(topic -> "keep the Parquet copies of " + topic, context.clockMs(), count);
        deletions = new Failures<>(
                path -> "delete the Parquet copies of "
                        + TopicFiles.topicOf(path).orElse(path.toString()),
                context.clockMs(),
                count);
        space.relief().register(SpaceUse.CACHES, new CopySpace(sqlDirectory, cache));
    }

    private Set<SchemaLookup> outdatedLookups(String topic, Set<SchemaLookup> lookups) {
        try (var connection = new RegistryConnection(cluster.client().clientProperties(Impersonation.OF_NODE))) {
            return SchemaLookups.outdated(new RegistryClient(connection::send), topic, lookups);
        }
    }

    /// The set of topics may have changed.
    synchronized void wake() {
        hasNews = true;
        notifyAll();
        if (thread == null && !isClosed)
            thread = Thread.ofPlatform()
                    .daemon()
                    .name("chronik-sql-copies")
                    .start(() -> cluster.node().guard().run(this::run));
    }

    Optional<TopicCopier> copier(Uuid topicId) {
        return Optional.ofNullable(copiers.get(topicId));
    }

    /// Asks the leaders, so that it includes all records that were acknowledged before the call.
    CopyStatus status(TopicImage topic) {
        Map<Integer, LeaderLog> logs =
                context.leadership().logs(topic.id(), source(topic).partitions());
        TopicCopier copier = copiers.get(topic.id());
        if (copier != null) return copier.status(logs, topic.partitions().size());
        long lag = logs.values().stream()
                .mapToLong(log -> CopyPlanner.lag(List.of(), log))
                .sum();
        return new CopyStatus(topic.name(), false, 0, 0, lag, 0, List.of(), 0);
    }

    /// The status as of each topic's last round.
    List<CopyStatus> lastStatus() {
        return copiers.values().stream()
                .map(copier ->
                        copier.status(copier.lastLogs(), copier.lastLogs().size()))
                .sorted(Comparator.comparing(CopyStatus::topic))
                .toList();
    }

    CopyContext.Counters counters() {
        return context.counters();
    }

    List<String> findings() {
        long stuckMs = STUCK * context.settleMs();
        Stream<String> copying = Stream.concat(
                        copiers.values().stream().flatMap(copier -> copier.problems(stuckMs).stream()),
                        rounds.oldest(stuckMs).stream())
                .map(problem -> problem + " The node keeps trying, and queries read the log where they must.");
        return Stream.concat(copying, deletions.oldest(stuckMs).stream()).toList();
    }

    private void run() {
        List<String> names = List.of();
        Set<Path> leftovers = new TreeSet<>();
        try {
            while (!Thread.currentThread().isInterrupted()) {
                if (takeNews()) {
                    ClusterImage image = cluster.metadata().image();
                    names = ParquetCopies.topics(image).stream()
                            .map(TopicImage::name)
                            .toList();
                    leftovers = leftovers(image);
                    rounds.retain(Set.copyOf(names));
                    deletions.retain(leftovers);
                    // The files of all topics count towards the limit before any topic writes more.
                    for (String name : names)
                        if (!rounds.isFailing(name))
                            rounds.attempt(name, () -> open(name).isPresent());
                }
                leftovers.removeIf(directory -> deletions.attempt(directory, () -> delete(directory)));
                boolean hasChanged = false;
                for (String name : names) hasChanged |= rounds.attempt(name, () -> round(name));
                if (!hasChanged) context.cache().onIdle();
                writer.closeIfIdle(names.isEmpty() ? 0 : CHILD_IDLE * context.settleMs());
                if (!hasChanged && !pause(names.isEmpty() && leftovers.isEmpty())) return;
            }
        } catch (InterruptedException _) {
            // The node is shutting down, and ends the child.
        }
    }

    private synchronized boolean takeNews() {
        boolean had = hasNews;
        hasNews = false;
        return had;
    }

    /// Returns false if the thread should end.
    @SuppressWarnings("WaitNotInLoop") // An early round does no harm.
    private synchronized boolean pause(boolean isDone) throws InterruptedException {
        if (hasNews) return true;
        if (isDone) thread = null;
        else wait(Math.min(context.settleMs() / 4, MAX_PAUSE_MS));
        return !isDone;
    }

    private boolean round(String name) throws IOException {
        Optional<ScannedTopic> topic = open(name);
        if (topic.isEmpty()) return false;
        Uuid id = topic.get().id();
        return copier(id)
                .orElseThrow()
                .round(topic.get(), () -> !Thread.currentThread().isInterrupted() && isWanted(id));
    }

    /// Gives the topic a copier if it has none. Empty if the topic wants no copies.
    private Optional<ScannedTopic> open(String name) throws IOException {
        Optional<TopicImage> found = cluster.metadata().image().topic(name);
        if (found.isEmpty() || !isWanted(found.get().id())) return Optional.empty();
        processes.claimDirectory();
        ScannedTopic topic = source(found.get());
        if (!copiers.containsKey(topic.id())) copiers.put(topic.id(), new TopicCopier(context, sqlDirectory, topic));
        return Optional.of(topic);
    }

    private boolean isWanted(Uuid topicId) {
        ClusterImage image = cluster.metadata().image();
        return image.topic(topicId)
                .filter(topic -> ParquetCopies.isEnabled(image, topic.name()))
                .isPresent();
    }

    /// Stops the copiers of the topics that `image` has no copies for, and returns their directories.
    private Set<Path> leftovers(ClusterImage image) {
        Set<Uuid> wanted =
                ParquetCopies.topics(image).stream().map(TopicImage::id).collect(Collectors.toSet());
        Set<Path> found = new TreeSet<>();
        for (Uuid id : copiers.keySet()) found.add(TopicFiles.directory(sqlDirectory, id));
        copiers.keySet().retainAll(wanted);
        context.cache().retain(wanted);
        File[] existing = TopicFiles.root(sqlDirectory).toFile().listFiles();
        if (existing != null) Stream.of(existing).map(File::toPath).forEach(found::add);
        for (Uuid id : wanted) found.remove(TopicFiles.directory(sqlDirectory, id));
        return found;
    }

    /// Every node deletes the topic's objects, so they go even if its leaders are lost. The directory goes last, so
    /// that a restart resumes this.
    private boolean delete(Path directory) throws IOException {
        processes.claimDirectory();
        TopicFiles.deleteCopies(directory);
        Optional<String> name = TopicFiles.topicOf(directory);
        if (name.isPresent() && context.store().isPresent()) {
            Uuid id = Uuid.fromString(directory.getFileName().toString());
            new TopicObjects(context.store().get(), new BucketLayout(name.get(), id)).deleteAll();
        }
        Utils.delete(directory.toFile());
        return true;
    }

    static long cacheBytes(NodeSettings settings, DiskSpace space) {
        return settings.text(CACHE_BYTES).isPresent() ? settings.longNumber(CACHE_BYTES) : defaultCacheBytes(space);
    }

    static long defaultCacheBytes(DiskSpace space) {
        return space.limits().totalBytes() / 100 * DEFAULT_CACHE_PERCENT;
    }

    private static ScannedTopic source(TopicImage topic) {
        return new ScannedTopic(topic.name(), topic.id(), topic.partitions().size(), false, true);
    }

    @Override
    public void close() {
        Thread running;
        synchronized (this) {
            isClosed = true;
            running = thread;
        }
        if (running == null) return;
        running.interrupt();
        Interruptible.await(() -> running.join(Duration.ofSeconds(10)));
    }
}
