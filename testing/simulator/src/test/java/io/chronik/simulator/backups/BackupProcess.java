package io.chronik.simulator.backups;

import io.chronik.api.records.CommitPause;
import io.chronik.http.protocol.Request;
import io.chronik.http.protocol.Response;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.controller.Decision;
import io.chronik.objectstore.ObjectStore;
import io.chronik.server.extension.ControllerDecision;
import io.chronik.simulator.ClientApis;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.environment.SimulatedThreads;
import io.chronik.tiers.backup.BackupTask;
import io.chronik.tiers.backup.NodeProgress;
import io.chronik.tiers.backup.StoredRoots;
import io.chronik.tiers.backup.cut.CutNodes;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.backup.point.PointDetails;
import io.chronik.tiers.collect.BackupRoots;
import io.chronik.tiers.copy.Copier;
import io.chronik.tiers.store.WriteAccess;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// The backup in one simulated process: the real [BackupTask] while it is the controller, and its part in the cuts.
/// It replaces `NodeBackup` and `NodeCuts`, whose requests and timeouts use the machine's clock.
final class BackupProcess implements BackupTask.Cluster, CutNodes {
    private static final int POLL_MS = 20;
    private static final int DRAIN_POLL_MS = 4;

    private final Cluster cluster;
    private final SimulatedBackups backups;
    private final ClientApis.Context node;
    private final SimulatedThreads threads;
    private final ObjectStore store;
    private final WriteAccess access;
    private final Copier copier;
    private final StoredRoots roots;

    private boolean isWorking;
    private @Nullable BackupTask task;
    private CompletableFuture<Void> wakeUp = new CompletableFuture<>();

    BackupProcess(
            Cluster cluster,
            SimulatedBackups backups,
            ClientApis.Context node,
            ObjectStore store,
            WriteAccess access,
            Copier copier) {
        this.cluster = cluster;
        this.backups = backups;
        this.node = node;
        this.threads = cluster.threads();
        this.store = new BlockingStore(store, threads);
        this.access = access;
        this.copier = copier;
        this.roots = new StoredRoots(this.store, threads.of(node.process()));
        node.registry().holds().register(copier.pendingUploads());
        node.process().every(POLL_MS, () -> {
            if (isWorking || !isController()) return;
            isWorking = true;
            threads.of(node.process()).execute(this::work);
        });
    }

    BackupRoots roots() {
        return visitor -> roots.forEachPoint(logs -> threads.blocking(visitor.apply(logs)));
    }

    /// `chronik backup now`, if this is the controller.
    void hurry() {
        node.process().run(() -> {
            if (task == null) return;
            var _ = task.hurry(false);
            wakeUp.complete(null);
        });
    }

    private boolean isController() {
        return node.metadata().controllerId() == node.nodeId();
    }

    private void work() {
        BackupTask running = new BackupTask(this, store, backups.settings(), roots, cluster.time()::nowMs);
        task = running;
        while (isController()) {
            long pauseMs = Math.max(1, running.run());
            wakeUp = orAfter(new CompletableFuture<>(), pauseMs, null);
            threads.blocking(wakeUp).join();
        }
        roots.onCutsChanged(List.of());
        task = null;
        isWorking = false;
    }

    private <T> CompletableFuture<T> orAfter(CompletableFuture<T> future, long delayMs, @Nullable T result) {
        node.process().afterMs(delayMs, () -> future.complete(result));
        return future;
    }

    // ---- On the controller ----

    @Override
    public String id() {
        return node.metadata().clusterId();
    }

    @Override
    public List<NodeProgress> progress(boolean hurry) {
        List<Integer> nodeIds = node.metadata().image().nodes().values().stream()
                .filter(other -> !other.fenced() || other.id() == node.nodeId())
                .map(NodeImage::id)
                .toList();
        return List.copyOf(askAll(nodeIds, other -> CompletableFuture.completedFuture(other.ownProgress(hurry)))
                .values());
    }

    @Override
    public ClusterImage image() {
        BackupPoints.await(
                threads.blocking(ControllerDecision.here(node.metadata(), _ -> new Decision<>(List.of(), true))));
        return node.metadata().image();
    }

    @Override
    public boolean mayWrite() {
        return access.generation().isPresent();
    }

    @Override
    public Optional<CutNodes> cutNodes() {
        return Optional.of(this);
    }

    @Override
    public PointDetails details() {
        return new PointDetails(node.nodeId(), Map.of(), false, Map.of());
    }

    @Override
    public Map<Integer, Response> send(Collection<Integer> nodeIds, Request request) {
        Map<Integer, Response> responses = askAll(nodeIds, other -> other.serve(request));
        cluster.trace("node %d: cut: %s: %s", node.nodeId(), request, responses);
        return responses;
    }

    /// Blocks. A request can take effect after its timeout.
    private <R> Map<Integer, R> askAll(
            Collection<Integer> nodeIds, Function<BackupProcess, CompletableFuture<R>> request) {
        Map<Integer, R> responses = new TreeMap<>();
        CompletableFuture<Void> all = new CompletableFuture<>();
        for (int to : new TreeSet<>(nodeIds)) {
            deliver(node.nodeId(), to, other -> {
                var _ = request.apply(other)
                        .thenAccept(response -> deliver(to, node.nodeId(), _ -> {
                            responses.put(to, response);
                            if (responses.size() == nodeIds.size()) all.complete(null);
                        }));
            });
        }
        if (!nodeIds.isEmpty())
            threads.blocking(orAfter(all, backups.timeoutMs(), null)).join();
        return new TreeMap<>(responses);
    }

    private void deliver(int from, int to, Consumer<BackupProcess> arrival) {
        cluster.network()
                .send(
                        from,
                        to,
                        () -> backups.processOf(to)
                                .ifPresent(other -> other.node.process().run(() -> arrival.accept(other))));
    }

    // ---- On every node ----

    private NodeProgress ownProgress(boolean hurry) {
        long nowMs = cluster.time().nowMs();
        if (hurry) copier.hurry(nowMs);
        List<NodeProgress.Copy> copies = copier.status().stream()
                .map(copy -> new NodeProgress.Copy(
                        copy.partition().topicId(), copy.partition().partition(), copy.endOffset(), copy.completeMs()))
                .toList();
        long index = node.metadata().image().appliedIndex();
        return new NodeProgress(node.nodeId(), true, "", index, nowMs, copies, copier.objectIssues());
    }

    private CompletableFuture<Response> serve(Request request) {
        return switch (request) {
            case PauseCommits() ->
                drain(cluster.time().nowMs() + backups.timeoutMs() / 2)
                        .thenApply(shards -> new Response(shards, List.of()));
            case ResumeCommits() -> pause(0).thenApply(shards -> new Response(shards, List.of()));
            case MarkTopics(long cutId, List<Uuid> topicIds) ->
                copier.mark(cutId, id -> topicIds.contains(id.topicId()))
                        .thenApply(marks -> new Response(List.of(), marks));
            case GetMarks(List<Long> cutIds) -> copier.marks(cutIds).thenApply(marks -> new Response(List.of(), marks));
        };
    }

    private CompletableFuture<List<CommitPause.Shard>> drain(long endMs) {
        return pause(backups.pauseMs())
                .thenCompose(shards -> shards.stream().allMatch(CommitPause.Shard::isDrained)
                                || cluster.time().nowMs() >= endMs
                        ? CompletableFuture.completedFuture(shards)
                        : orAfter(new CompletableFuture<>(), DRAIN_POLL_MS, null)
                                .thenCompose(_ -> drain(endMs)));
    }

    private CompletableFuture<List<CommitPause.Shard>> pause(long durationMs) {
        if (!node.node().clientApis().isOpen()) return new CompletableFuture<>();
        List<CompletableFuture<CommitPause.Shard>> shards =
                node.coordinators().commits().pause(CommitPause.BACKUP, durationMs);
        return CompletableFuture.allOf(shards.toArray(CompletableFuture<?>[]::new))
                .handle((_, _) -> shards.stream()
                        .filter(shard -> !shard.isCompletedExceptionally())
                        .map(CompletableFuture::resultNow)
                        .toList());
    }
}
