package io.chronik.tiers.backup;

import io.chronik.admin.backup.BackupStatus;
import io.chronik.admin.backup.ObjectIssue;
import io.chronik.metadata.ClusterImage;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.replication.WallClock;
import io.chronik.tiers.backup.cut.CutNodes;
import io.chronik.tiers.backup.cut.Cuts;
import io.chronik.tiers.backup.point.BackupFailure;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.backup.point.PointDetails;
import io.chronik.tiers.backup.point.PointId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The backup's work during one term of a controller: it asks the nodes for their progress, and commits a point. One
/// thread calls [#run], and any thread the rest.
public final class BackupTask {
    private static final Logger LOG = LoggerFactory.getLogger(BackupTask.class);

    /// Leaders copy a record when it is half an interval old, so this leaves a quarter for the upload.
    private static final int ROUNDS_PER_INTERVAL = 4;

    private static final long RETRY_MS = 2_000;
    private static final long STARTUP_MS = 10_000;
    private static final long HURRY_POLL_MS = 100;
    /// A client that is still waiting then asks again.
    private static final long MAX_HURRY_MS = 30_000;

    /// What the task needs from the cluster. The methods block.
    public interface Cluster {
        String id();

        /// The responses of the nodes that are alive.
        List<NodeProgress> progress(boolean hurry);

        /// Includes all that was committed before the call.
        ClusterImage image();

        boolean mayWrite();

        /// Empty until the metadata version says that all nodes can take part in a cut.
        Optional<CutNodes> cutNodes();

        /// The details, with the controller's static settings.
        PointDetails details();
    }

    private record Hurry(long sinceMs, boolean replace, boolean awaitsObjects) {}

    private final Cluster cluster;
    private final ObjectStore store;
    private final BackupSettings settings;
    private final StoredRoots roots;
    private final WallClock clock;
    private final long startMs;
    private final AtomicBoolean isChecking = new AtomicBoolean();
    private final ReportedIssues issues = new ReportedIssues();

    private final AtomicReference<@Nullable Hurry> wanted = new AtomicReference<>();
    private volatile BackupViews.Stored stored;
    private volatile long keptMs = BackupPoint.NEVER;
    private volatile List<String> nodeProblems = List.of();
    private volatile @Nullable RuntimeException failure;

    // Owned by the thread that runs the task.
    private final Cuts cuts;
    private @Nullable PointWriter writer;
    private @Nullable Hurry announced;
    private long lastRoundMs;

    public BackupTask(Cluster cluster, ObjectStore store, BackupSettings settings, StoredRoots roots, WallClock clock) {
        this.cluster = cluster;
        this.store = store;
        this.settings = settings;
        this.roots = roots;
        this.clock = clock;
        startMs = clock.nowMs();
        cuts = new Cuts(cluster::image, clock, settings.intervalMs());
        stored = BackupViews.Stored.nothing(cluster.id());
    }

    /// One round. Returns the pause before the next.
    public long run() {
        long periodMs = settings.intervalMs() / ROUNDS_PER_INTERVAL;
        Hurry hurry = wanted.get();
        try {
            boolean isDone = round(hurry, periodMs);
            if (isDone) wanted.compareAndSet(hurry, null);
            long pauseMs = isDone ? periodMs : HURRY_POLL_MS;
            if (cluster.cutNodes().isPresent() && ObjectIssue.anyPending(issues.shown()))
                pauseMs = Math.min(pauseMs, RETRY_MS);
            return cluster.cutNodes().isEmpty() ? pauseMs : Math.min(pauseMs, cuts.pauseMs());
        } catch (RuntimeException e) {
            onFailure(e);
            if (hurry != null && (isOverdue(hurry) || e instanceof ForeignBackup)) wanted.compareAndSet(hurry, null);
            return Math.min(periodMs, RETRY_MS);
        }
    }

    /// False if a client is waiting for partitions that are still being copied.
    private boolean round(@Nullable Hurry hurry, long periodMs) {
        List<NodeProgress> nodes = cluster.progress(hurry != null && !hurry.equals(announced));
        if (hurry != null && !hurry.equals(announced)) cuts.hurry(hurry.sinceMs);
        announced = hurry;
        nodeProblems = disagreements(nodes);
        if (issues.onProgress(nodes, clock.nowMs())) cuts.hurry(clock.nowMs());
        if (!cluster.mayWrite())
            throw new Postponed(
                    "the controller cannot reach the store, or the cluster does not own it; see chronik storage status");
        PointWriter points = writer();
        BackupPoint point = draft(points, nodes);
        long timeMs = point.timeMs();
        boolean isDone = hurry == null
                || (point.recoveryPointMs() >= hurry.sinceMs && (!hurry.awaitsObjects || issues.areSettledIn(point)))
                || isOverdue(hurry);
        boolean isDue = Math.abs(timeMs - lastRoundMs) >= periodMs;
        // A cut that has just begun is worth waiting for.
        boolean writes =
                point.details().isCut() ? cuts.hasNews() || (isDue && !cuts.isUnderWay(periodMs)) : isDue || isDone;
        boolean isRequested = hurry != null && isDone;
        if (!writes && !isRequested) return isDone;
        lastRoundMs = timeMs;
        points.commit(point, hurry != null && hurry.replace);
        cuts.onWritten(point);
        issues.onWritten(point);
        if (isRequested) {
            points.keepNewest(timeMs);
            keptMs = point.recoveryPointMs();
        }
        publish(points);
        points.deleteExpired(clock.retentionNowMs());
        publish(points);
        if (failure != null && !(failure instanceof Postponed)) LOG.atInfo().log("backup points are written again");
        failure = null;
        return isDone;
    }

    private BackupPoint draft(PointWriter points, List<NodeProgress> nodes) {
        Optional<CutNodes> cutNodes = cluster.cutNodes();
        cutNodes.ifPresent(reachable ->
                cuts.advance(reachable, nodes.stream().map(NodeProgress::nodeId).toList()));
        roots.onCutsChanged(cuts.logs());
        long timeMs = clock.nowMs();
        BackupPoint draft = points.draft(cluster.image(), timeMs, nodes, cluster.details());
        if (cutNodes.isEmpty()) return draft;
        BackupPoint point = cuts.apply(draft, points.own().orElse(null));
        cuts.onApplied(point);
        return point;
    }

    private PointWriter writer() {
        if (writer == null) {
            writer = new PointWriter(new BackupPoints(store), cluster.id(), settings, roots::beforeWrite);
            publish(writer);
        }
        return writer;
    }

    private void publish(PointWriter points) {
        List<PointId> listed = points.listed();
        stored = points.own()
                .filter(_ -> !listed.isEmpty())
                .map(own -> BackupViews.Stored.of(own, listed.getLast().timeMs(), listed.size()))
                .orElse(BackupViews.Stored.nothing(cluster.id()));
    }

    private boolean isOverdue(Hurry hurry) {
        return Math.abs(clock.nowMs() - hurry.sinceMs) > MAX_HURRY_MS;
    }

    private void onFailure(RuntimeException e) {
        RuntimeException before = failure;
        failure = e;
        if (e instanceof Postponed || (before != null && before.getClass() == e.getClass())) return;
        boolean isExpected = e instanceof BackupFailure || e instanceof StoreFailure || e instanceof ApiException;
        LOG.atWarn()
                .setCause(isExpected ? null : e)
                .addKeyValue("reason", e.getMessage())
                .log("could not write a backup point; retrying");
    }

    /// Any node may become the controller, so all must have the same settings.
    private static List<String> disagreements(List<NodeProgress> nodes) {
        List<String> problems = new ArrayList<>();
        Map<String, List<Integer>> byKey = new LinkedHashMap<>();
        for (NodeProgress node : nodes) {
            if (node.enabled()) {
                byKey.computeIfAbsent(node.key(), _ -> new ArrayList<>()).add(node.nodeId());
            } else {
                problems.add("node " + node.nodeId() + " does not back up its partitions: set " + BackupSettings.ENABLE
                        + "=true on all nodes");
            }
        }
        if (byKey.size() > 1) {
            problems.add("the nodes have different backup keys, or some have none (nodes by key: " + byKey.values()
                    + "): give all the same " + BackupSettings.KEY_FILE);
        }
        return problems;
    }

    /// The next [#hurry] also waits for the checks that the leaders have begun.
    void awaitObjects() {
        isChecking.set(true);
    }

    /// The next rounds wait for everything that is committed now. Returns the status at that time.
    public BackupStatus hurry(boolean replace) {
        if (failure instanceof ForeignBackup foreign && !replace) {
            throw new InvalidRequestException("Cannot back up: " + foreign.getMessage());
        }
        long nowMs = clock.nowMs();
        boolean awaits = isChecking.getAndSet(false);
        wanted.updateAndGet(before -> before == null
                ? new Hurry(nowMs, replace, awaits)
                : new Hurry(nowMs, replace || before.replace, awaits || before.awaitsObjects));
        return status(nowMs);
    }

    BackupStatus status() {
        return status(clock.nowMs());
    }

    private BackupStatus status(long nowMs) {
        // Read first, so that a client that sees the work finished also sees its result.
        boolean running = wanted.get() != null;
        BackupViews.Stored now = stored;
        List<String> problems = new ArrayList<>(nodeProblems);
        // A new controller gets some time for its first point.
        boolean isStarting = nowMs - startMs < (now.pointMs() < 0 ? settings.intervalMs() : RETRY_MS);
        if (!isStarting && (now.recoveryPointMs() < 0 || nowMs - now.recoveryPointMs() > settings.intervalMs())) {
            problems.add(BackupViews.late(now, nowMs, settings.intervalMs()));
            cuts.obstacle().ifPresent(problems::add);
        }
        RuntimeException failed = failure;
        if (failed != null && !(failed instanceof Postponed && nowMs - startMs < STARTUP_MS)) {
            problems.add("no backup point can be written: " + failed.getMessage());
        }
        if (now.secrets().equals("omitted")) problems.add(BackupViews.withoutSecrets());
        List<ObjectIssue> shown = issues.shown();
        problems.addAll(ObjectIssue.problems(shown));
        return BackupViews.status(
                store.url(), now, nowMs, settings.intervalMs(), running, Optional.of(keptMs), problems, shown);
    }
}
