package io.chronik.iceberg.node;

import static java.util.Objects.requireNonNullElse;

import io.chronik.admin.scan.ScannedTopic;
import io.chronik.api.ServiceCluster;
import io.chronik.base.Lazy;
import io.chronik.iceberg.catalog.StoreCatalog;
import io.chronik.iceberg.commit.Committer;
import io.chronik.iceberg.message.IcebergRequest;
import io.chronik.iceberg.message.TableStatus;
import io.chronik.iceberg.state.Head;
import io.chronik.iceberg.state.Progress;
import io.chronik.iceberg.state.ResumePlan;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.iceberg.state.TableState;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.net.ClientRequest;
import io.chronik.protocol.Failure;
import io.chronik.sql.copies.node.ClusterLeadership;
import io.chronik.sql.process.EngineProcesses;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;

/// Runs a virtual thread for each table that this node commits. Thread-safe.
public final class NodeTables implements AutoCloseable {
    private static final long MAX_POLL_MS = 1_000;

    private final ServiceCluster cluster;
    private final BooleanSupplier isServing;
    private final EngineProcesses processes;
    private final NodeCommitContext node;
    private final TableLogs leaders;
    private final TableHolds holds;
    private final Lazy<TableCaches> caches;

    /// Keyed by topic id. Changed under this object's monitor.
    private final Map<Uuid, TableTask> tasks = new ConcurrentHashMap<>();

    /// The topics that have a table on any node. Guarded by this object's monitor.
    private final Set<Uuid> enabled = new HashSet<>();

    private volatile boolean isClosed;

    public NodeTables(ServiceCluster cluster, BooleanSupplier isServing) {
        this.cluster = cluster;
        this.isServing = isServing;
        processes = new EngineProcesses(
                "iceberg",
                cluster.node().config(),
                cluster.node().guard(),
                cluster.replicas().space());
        node = new NodeCommitContext(cluster, processes);
        leaders = new TableLogs(new ClusterLeadership(cluster, isServing), cluster.metadata()::image);
        holds = new TableHolds(node, leaders);
        caches = new Lazy<>(() -> new TableCaches(cluster, node, leaders));
    }

    /// Starts the tables of `topicIds` that have come to this node. The others end by themselves.
    public synchronized void onChanged(Collection<Uuid> topicIds) {
        ClusterImage image = cluster.metadata().image();
        for (Uuid id : topicIds) {
            EnabledTopic assignment = EnabledTopic.of(image, id).orElse(null);
            if (assignment == null) continue;
            enabled.add(id);
            if (isClosed || assignment.nodeId() != cluster.nodeId() || tasks.containsKey(id)) continue;
            TableTask task = new TableTask(assignment, node, leaders);
            tasks.put(id, task);
            Thread.ofVirtual()
                    .name("chronik-iceberg")
                    .start(() -> cluster.node().guard().run(() -> run(id, task)));
        }
        // Any table may come to this node when its disk is full.
        enabled.removeIf(id -> EnabledTopic.of(image, id).isEmpty());
        processes.room().space().keepForTables(enabled.isEmpty() ? 0 : JobRoom.maxBytes(processes.room()));
    }

    private void run(Uuid id, TableTask task) {
        for (Optional<EnabledTopic> own = renew(id); own.isPresent(); own = renew(id)) {
            if (!isServing.getAsBoolean() || !task.poll(own.get()))
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(
                        Math.clamp(own.get().settings().intervalMs() / 4, 10, MAX_POLL_MS)));
        }
        if (!isClosed) deleteUnusedKeys();
    }

    private synchronized Optional<EnabledTopic> renew(Uuid id) {
        Optional<EnabledTopic> own = EnabledTopic.of(cluster.metadata().image(), id)
                .filter(each -> each.nodeId() == cluster.nodeId() && !isClosed);
        if (own.isEmpty()) tasks.remove(id);
        return own;
    }

    /// Deletes the cached keys of the tables that this node does not commit.
    public void deleteUnusedKeys() {
        Set<String> kept = Stream.concat(
                        tasks.keySet().stream(),
                        tasks().stream()
                                .flatMap(task -> task.committer().version().stream())
                                .map(version -> version.state().source().topicId()))
                .map(Uuid::toString)
                .collect(Collectors.toSet());
        for (String id : requireNonNullElse(
                processes.directory().resolve("keys").toFile().list(), new String[0])) {
            if (kept.contains(id)) continue;
            // The table may have arrived meanwhile.
            if (tasks.keySet().stream().noneMatch(own -> own.toString().equals(id))) deleteKeys(id);
        }
    }

    void deleteKeys(String topicId) {
        Utils.closeQuietly(
                () -> Utils.delete(
                        processes.directory().resolve("keys/" + topicId).toFile()),
                "the cached keys of an Iceberg table");
    }

    Collection<TableTask> tasks() {
        return tasks.values();
    }

    /// Commits what it can now, and returns whether the table then has all earlier records. It lacks those behind an
    /// open transaction.
    boolean catchUp(String table, TableState.Source source) {
        Uuid topicId = topicIdOf(source);
        var logs = leaders.allLogs(topicId);
        taskOf(source).ifPresent(TableTask::runRoundNow);
        Progress progress = node.catalog()
                .head(table)
                .flatMap(Head::version)
                .filter(version -> version.state().reads(node.originOf(topicId)))
                .map(version -> version.state().progress())
                .orElse(Progress.NONE);
        return logs.isPresent()
                && logs.get().stream().allMatch(log -> progress.of(log).endOffset() >= log.highWatermark());
    }

    /// Returns what it does, or would do.
    List<String> resume(IcebergRequest.ResumeTable request, TableState stored) {
        if (!node.allowsFormat2()) throw new Failure("it needs metadata version 9; finalize the upgrade");
        TableState.Source source = stored.source();
        Uuid topicId = topicIdOf(source);
        TableSettings settings = TableSettings.of(cluster.metadata().image(), source.topic())
                .filter(own -> own.table().equals(request.table()) && own.mode().equals(source.mode()))
                .orElseThrow(() -> new Failure(
                        "the topic " + source.topic() + " must first enable this table, in the mode " + source.mode()));
        ScannedTopic topic = EnabledTopic.of(cluster.metadata().image(), topicId)
                .orElseThrow(() -> new Failure("the topic " + source.topic() + " has been deleted"))
                .topic();
        Committer committer = committerOf(source);
        Function<TableState, ResumePlan> planner = state -> ResumePlan.of(
                state,
                node.originOf(topicId),
                leaders.allLogs(topicId).orElseThrow(() -> new Failure("the leader of a partition does not respond")),
                request.offsets(),
                (log, position) -> committer.hasLast(request.table(), topic, log, position),
                node.clock().nowMs());
        if (request.isDryRun()) return planner.apply(stored).effects();
        List<String> effects = committer.resume(settings, source, planner);
        taskOf(source).ifPresent(TableTask::onResumed);
        return effects;
    }

    boolean canBeRebuilt(TableState state) {
        return state.reads(node.originOf(state.topicId()))
                && leaders.allLogs(state.topicId())
                        .filter(state.progress()::canBeReadAgainFrom)
                        .isPresent();
    }

    /// The id of the topic that has the name now, if any.
    Uuid topicIdOf(TableState.Source source) {
        return cluster.metadata()
                .image()
                .topic(source.topic())
                .map(TopicImage::id)
                .orElse(source.topicId());
    }

    private Optional<TableTask> taskOf(TableState.Source source) {
        return Optional.ofNullable(tasks.get(topicIdOf(source)))
                .filter(task -> task.committer()
                        .version()
                        .filter(version -> version.state().source().equals(source))
                        .isPresent());
    }

    /// The one that writes this table, or a new one if this node does not.
    Committer committerOf(TableState.Source source) {
        return taskOf(source).map(TableTask::committer).orElseGet(() -> new Committer(node));
    }

    /// Empty if the node has no object store.
    public Optional<StoreCatalog> catalog() {
        return node.findCatalog();
    }

    /// The first call deletes the cached files of an earlier run.
    public TableCaches caches() {
        return caches.get();
    }

    public TableHolds holds() {
        return holds;
    }

    public void respondToWrite(ClientRequest request) {
        node.respondToWrite(request);
    }

    public List<String> findings() {
        return tasks().stream()
                .flatMap(task -> task.findings(node.clock().nowMs()))
                .sorted()
                .toList();
    }

    /// Passes each table that this node commits, with its number of failed rounds. Does not block.
    public void forEachStatus(ObjLongConsumer<TableStatus> visitor) {
        tasks().forEach(task -> visitor.accept(task.lastStatus(), task.failureCount()));
    }

    @Override
    public void close() {
        isClosed = true;
        processes.close();
        caches.close();
    }
}
