package io.chronik.simulator.backups;

import static io.chronik.simulator.oracle.Oracle.check;

import io.chronik.metadata.tier.RemoteLog;
import io.chronik.metadata.tier.TopicOrigin;
import io.chronik.objectstore.ObjectStore;
import io.chronik.simulator.Activity;
import io.chronik.simulator.ClientApis;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.tiers.SimulatedTiers;
import io.chronik.simulator.tiers.StoreSnapshot;
import io.chronik.simulator.tiers.StoreUser;
import io.chronik.tiers.backup.BackupSettings;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.backup.point.PointId;
import io.chronik.tiers.collect.BackupRoots;
import io.chronik.tiers.copy.Copier;
import io.chronik.tiers.restore.plan.RestoreSource;
import io.chronik.tiers.store.WriteAccess;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The controller takes cuts and writes backup points. Each point is restored at the moment that the store has it, and
/// [RestoreOracle] checks the result.
///
/// - N6: no object is deleted that a point in the store needs.
/// - N7: once the faults end, the backup reaches the present.
///
/// The collector leaves a point one cleanup interval to arrive, which is an hour in a real cluster. A point that takes
/// longer is not judged.
public final class SimulatedBackups implements Activity, StoreUser {
    private static final String RENEWAL = "backups/renewal";

    private final Cluster cluster;
    private final SeededRandom chance;
    private final SimulatedTiers tiers;
    private final RestoreOracle oracle;
    private final BackupSettings settings;
    private final long timeoutMs;
    private final long pauseMs;

    /// By node.
    private final Map<Integer, BackupProcess> processes = new TreeMap<>();
    /// By key, those that the store has.
    private final Map<String, Stored> points = new TreeMap<>();

    private final Set<String> latePoints = new HashSet<>();

    private long recoveryPointMs = BackupPoint.NEVER;

    private record Stored(BackupPoint point, Set<String> neededKeys, Map<Integer, TopicOrigin.Range> ranges) {}

    public SimulatedBackups(Cluster cluster) {
        this.cluster = cluster;
        this.chance = cluster.chance("backup points");
        this.tiers = cluster.activity(SimulatedTiers.class);
        this.oracle = new RestoreOracle(cluster, tiers);
        this.settings =
                new BackupSettings(true, tiers.backupIntervalMs(), Optional.empty(), chance.between(300, 3_000));
        this.timeoutMs = chance.between(40, 200);
        this.pauseMs = chance.between(5, 300);
        tiers.share(this);
    }

    BackupSettings settings() {
        return settings;
    }

    /// Of a request to another node.
    long timeoutMs() {
        return timeoutMs;
    }

    /// How long commits wait for a cut at most. That can be too short for one.
    long pauseMs() {
        return pauseMs;
    }

    Optional<BackupProcess> processOf(int node) {
        return Optional.ofNullable(processes.get(node));
    }

    @Override
    public BackupRoots install(ClientApis.Context node, ObjectStore store, WriteAccess access, Copier copier) {
        BackupProcess process = new BackupProcess(cluster, this, node, store, access, copier);
        processes.put(node.nodeId(), process);
        return process.roots();
    }

    @Override
    public void start() {
        cluster.trace("%s", settings);
        if (chance.percent(60))
            cluster.every(
                    chance.between(100, 600), chance, () -> processes.values().forEach(BackupProcess::hurry));
    }

    @Override
    public void onPut(String key, byte[] bytes) {
        if (key.equals(RENEWAL)) onRenewal(snapshotWith(key, bytes));
        else PointId.ofKey(key).ifPresent(id -> onPoint(id, snapshotWith(key, bytes)));
    }

    private StoreSnapshot snapshotWith(String key, byte[] bytes) {
        StoreSnapshot snapshot = StoreSnapshot.of(tiers.objects());
        snapshot.store().objects().put(key, bytes);
        return snapshot;
    }

    private void onPoint(PointId id, StoreSnapshot snapshot) {
        BackupPoint point = new BackupPoints(snapshot.store()).read(id, null);
        cluster.trace("restore: %s", id);
        if (cluster.image().tiers().generation() >= id.generation() + 2) {
            latePoints.add(id.key());
            return;
        }
        Set<String> needed = new HashSet<>();
        for (var logs : point.image().tiers().logs().values())
            for (RemoteLog log : logs.values()) needed.addAll(tiers.keysOf(log));
        var source = new RestoreSource(point, SimulatedTiers.URL, SimulatedTiers.URL, point.recoveryPointMs());
        points.put(id.key(), new Stored(point, needed, oracle.restore(source, snapshot)));
        recoveryPointMs = Math.max(recoveryPointMs, point.recoveryPointMs());
        if (!id.complete()) cluster.reached().add(BackupCase.PARTIAL_POINT);
        else if (!cluster.network().isCalm()) cluster.reached().add(BackupCase.POINT_UNDER_FAULTS);
    }

    /// A renewal says that a point was still complete at a later time.
    private void onRenewal(StoreSnapshot snapshot) {
        for (Stored stored : points.values()) {
            long renewedMs = new BackupPoints(snapshot.store()).recoveryPointMs(stored.point);
            if (renewedMs == stored.point.recoveryPointMs()) continue;
            stored.ranges.forEach((index, range) -> oracle.checkComplete(index, range.endOffset(), renewedMs));
            recoveryPointMs = Math.max(recoveryPointMs, renewedMs);
            cluster.reached().add(BackupCase.POINT_RENEWED);
        }
    }

    @Override
    public void onDelete(String key) {
        latePoints.remove(key);
        if (points.remove(key) != null) cluster.reached().add(BackupCase.POINT_EXPIRED);
        points.forEach((name, stored) ->
                check(!stored.neededKeys.contains(key), "N6: %s is deleted, and %s needs it", key, name));
    }

    @Override
    public boolean keeps(String key) {
        boolean isNeeded = points.values().stream().anyMatch(stored -> stored.neededKeys.contains(key));
        if (isNeeded) cluster.reached().add(BackupCase.ONLY_A_POINT_NEEDS_AN_OBJECT);
        return isNeeded || !latePoints.isEmpty();
    }

    @Override
    public void finish() {
        long nowMs = cluster.time().nowMs();
        cluster.awaitThat("N7: the backup does not reach the present", () -> recoveryPointMs >= nowMs);
    }
}
