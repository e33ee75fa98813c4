package io.chronik.tiers.backup;

import io.chronik.admin.backup.BackupRequest;
import io.chronik.admin.backup.BackupStatus;
import io.chronik.admin.backup.ObjectIssue;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.controller.Decision;
import io.chronik.net.ClientRequest;
import io.chronik.objectstore.ObjectStore;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.replication.WallClock;
import io.chronik.server.extension.ControllerDecision;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.feature.ServingContext;
import io.chronik.tiers.backup.cut.CutNodes;
import io.chronik.tiers.backup.cut.NodeCuts;
import io.chronik.tiers.backup.point.BackupFailure;
import io.chronik.tiers.backup.point.BackupKey;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.backup.point.PointDetails;
import io.chronik.tiers.copy.Copier;
import io.chronik.tiers.copy.UploadStatus;
import io.chronik.tiers.store.TierPart;
import io.chronik.tiers.store.WriteAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// The backup on one node. It reports the node's progress to the controller, and runs the [BackupTask] on a virtual
/// thread while this node is the controller. Thread-safe.
public final class NodeBackup implements TierPart {
    private static final long POLL_MS = 250;
    private static final long FORWARD_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);
    /// The controller asks at least once per interval, unless a request to the store hangs.
    private static final long SILENCE_SLACK_MS = 120_000;

    private final MetadataService metadata;
    private final int nodeId;
    private final BackupPeers peers;
    private final NodeCuts cuts;
    private final PointDetails details;
    private final ObjectStore store;
    private final WriteAccess access;
    private final Copier copier;
    private final BackupSettings settings;
    private final StoredRoots roots;
    private final WallClock clock;
    private final Semaphore wakeUps = new Semaphore(0);
    private final Thread thread = Thread.ofVirtual().name("chronik-backup").unstarted(this::work);

    private volatile @Nullable BackupTask task;
    private volatile long askedNs = System.nanoTime();
    private volatile boolean closed;

    public NodeBackup(ClusterContext cluster, ObjectStore store, WriteAccess access, Copier copier, StoredRoots roots) {
        this.metadata = cluster.metadata();
        this.nodeId = cluster.nodeId();
        this.peers = new BackupPeers(cluster.peers());
        this.cuts = new NodeCuts(cluster, copier);
        this.details = PointDetails.ofNode(cluster.node().config());
        this.store = store;
        this.access = access;
        this.copier = copier;
        this.settings = BackupSettings.of(cluster.node().config().settings());
        this.roots = roots;
        this.clock = cluster.replicas().wallClock();
    }

    @Override
    public void onServing(ServingContext serving) {
        askedNs = System.nanoTime();
        if (!settings.enabled()) return;
        thread.start();
        serving.cluster().replicas().holds().register(new PointBeforeDeletion(copier, clock, this::catchUp));
    }

    /// Present on the controller, if backup is on.
    public Optional<BackupStatus> status() {
        return controllerTask().map(BackupTask::status);
    }

    public List<String> findings() {
        Optional<BackupStatus> status = status();
        if (status.isPresent()) {
            List<String> ofLeaders = ObjectIssue.problems(status.get().objectIssues());
            return status.get().problems().stream()
                    .filter(problem -> !ofLeaders.contains(problem))
                    .toList();
        }
        long silentMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - askedNs);
        if (!settings.enabled() || silentMs - SILENCE_SLACK_MS < settings.intervalMs()) return List.of();
        return List.of("the controller has not asked node " + nodeId + " about its backup for " + silentMs / 1_000
                + " s, so no backup points are written: set " + BackupSettings.ENABLE + "=true on all nodes");
    }

    /// Serves another node's request. Blocks.
    public void handle(ClientRequest request) {
        BackupPeers.CALL.respond(request, asked -> switch (asked) {
            case BackupPeers.GetProgress(boolean hurry) -> new BackupPeers.Progress(progress(hurry));
            case BackupPeers.CheckObjects() -> checkOwnObjects();
            case BackupPeers.Forward(BackupRequest forwarded) -> new BackupPeers.Status(decide(forwarded));
        });
    }

    /// Waits briefly until the backup has what was committed at `timeMs`, if it can. Blocks.
    public void catchUp(long timeMs) {
        long startNs = System.nanoTime();
        try {
            BackupStatus status = submit(new BackupRequest.DescribeBackup());
            if (status.recoveryPointMs() >= timeMs) return;
            status = submit(new BackupRequest.StartBackup(false));
            while (status.running()
                    && status.recoveryPointMs() < timeMs
                    && System.nanoTime() - startNs < FORWARD_TIMEOUT_NS) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MS / 5));
                status = submit(new BackupRequest.DescribeBackup());
            }
        } catch (ApiException unavailable) {
            // The caller reports how far the backup reaches.
        }
    }

    /// Has all nodes begin to check their objects. One that does not respond cannot report progress either. Blocks.
    void checkObjects() {
        var responses = metadata.image().nodes().values().stream()
                .filter(node -> !node.fenced()
                        && node.id() != nodeId
                        && node.metadataVersions().newest() >= MetadataVersions.OBJECT_CHECKS)
                .map(node -> peers.checkObjects(node.id()).handle((_, _) -> true))
                .toList();
        checkOwnObjects();
        responses.forEach(CompletableFuture::join);
    }

    private BackupPeers.Begun checkOwnObjects() {
        copier.checkObjects();
        controllerTask().ifPresent(BackupTask::awaitObjects);
        return new BackupPeers.Begun();
    }

    /// Takes a client's request to the controller, also through a failover. Blocks.
    BackupStatus submit(BackupRequest request) {
        long startNs = System.nanoTime();
        while (!closed && System.nanoTime() - startNs < FORWARD_TIMEOUT_NS) {
            int controllerId = metadata.controllerId();
            try {
                if (controllerId == nodeId) return decide(request);
                if (controllerId >= 0) return BackupPoints.await(peers.forward(controllerId, request));
            } catch (InvalidRequestException rejected) {
                throw rejected;
            } catch (RuntimeException noController) {
                // Tried again below.
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MS));
        }
        throw new NotControllerException("The controller did not respond to a request about the backup. Run chronik"
                + " health, and check that all nodes have chronik.storage.url.");
    }

    private BackupStatus decide(BackupRequest request) {
        if (!settings.enabled()) throw BackupService.switchedOff();
        BackupTask running = controllerTask().orElseThrow(Errors.NOT_CONTROLLER::exception);
        if (!(request instanceof BackupRequest.StartBackup(boolean replace))) return running.status();
        BackupStatus status = running.hurry(replace);
        wakeUps.release();
        return status;
    }

    private Optional<BackupTask> controllerTask() {
        return metadata.controllerId() == nodeId ? Optional.ofNullable(task) : Optional.empty();
    }

    private NodeProgress progress(boolean hurry) {
        askedNs = System.nanoTime();
        if (hurry) copier.hurry(clock.nowMs());
        List<UploadStatus> copies = settings.enabled() ? copier.status() : List.of();
        List<NodeProgress.Copy> partitions = copies.stream()
                .map(copy -> new NodeProgress.Copy(
                        copy.partition().topicId(), copy.partition().partition(), copy.endOffset(), copy.completeMs()))
                .toList();
        long index = metadata.image().appliedIndex();
        return new NodeProgress(
                nodeId, settings.enabled(), keyFingerprint(), index, clock.nowMs(), partitions, copier.objectIssues());
    }

    private String keyFingerprint() {
        try {
            return settings.key().map(BackupKey::fingerprint).orElse("");
        } catch (BackupFailure unreadable) {
            return "unreadable";
        }
    }

    private void work() {
        long dueNs = System.nanoTime();
        try {
            while (!closed) {
                BackupTask running = task;
                if (metadata.controllerId() != nodeId) {
                    task = null;
                    roots.onCutsChanged(List.of());
                } else if (running == null) {
                    task = new BackupTask(new Nodes(), store, settings, roots, clock);
                    dueNs = System.nanoTime();
                    continue;
                } else if (System.nanoTime() - dueNs >= 0) {
                    long delayNs = TimeUnit.MILLISECONDS.toNanos(running.run());
                    dueNs = System.nanoTime() + delayNs;
                }
                long pauseMs = task == null ? POLL_MS : TimeUnit.NANOSECONDS.toMillis(dueNs - System.nanoTime());
                if (wakeUps.tryAcquire(Math.clamp(pauseMs, 10, POLL_MS), TimeUnit.MILLISECONDS)) {
                    wakeUps.drainPermits();
                    dueNs = System.nanoTime();
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /// Does not wait: a round that is running fails when the store closes.
    @Override
    public void close() {
        closed = true;
        wakeUps.release();
    }

    private final class Nodes implements BackupTask.Cluster {
        @Override
        public String id() {
            return metadata.clusterId();
        }

        @Override
        public List<NodeProgress> progress(boolean hurry) {
            List<CompletableFuture<Optional<NodeProgress>>> responses = new TreeMap<>(
                            metadata.image().nodes())
                    .values().stream()
                            .filter(node -> !node.fenced() && node.id() != nodeId)
                            .map(node -> peers.progress(node.id(), hurry)
                                    .thenApply(progress -> Optional.of(progress.receivedAt(clock.nowMs())))
                                    .exceptionally(_ -> Optional.empty()))
                            .toList();
            List<NodeProgress> nodes = new ArrayList<>(List.of(NodeBackup.this.progress(hurry)));
            for (var response : responses) response.join().ifPresent(nodes::add);
            return nodes;
        }

        @Override
        public ClusterImage image() {
            BackupPoints.await(ControllerDecision.here(metadata, _ -> new Decision<>(List.of(), true)));
            return metadata.image();
        }

        @Override
        public Optional<CutNodes> cutNodes() {
            return MetadataVersions.finalized(metadata.image()) >= MetadataVersions.BACKUP_CUTS
                    ? Optional.of(cuts)
                    : Optional.empty();
        }

        @Override
        public PointDetails details() {
            return details;
        }

        @Override
        public boolean mayWrite() {
            return !closed && access.generation().isPresent();
        }
    }
}
