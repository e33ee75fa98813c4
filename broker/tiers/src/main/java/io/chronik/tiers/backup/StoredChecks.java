package io.chronik.tiers.backup;

import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.owner.Heartbeat;
import io.chronik.tiers.store.Manifests;
import io.chronik.tiers.store.Stores;
import io.chronik.tiers.upkeep.Presence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Finds the problems of a backup that show in its store, without downloading records. Blocks.
final class StoredChecks {
    private static final int PARALLEL_CHECKS = 16;

    private StoredChecks() {}

    private record Found(List<String> urls, Optional<String> damage) {}

    static Optional<String> staleness(ObjectStore store, BackupPoint point, long nowMs, long assumedIntervalMs) {
        long intervalMs = BackupPoints.await(Heartbeat.read(store).exceptionally(_ -> Optional.empty()))
                .map(Heartbeat::intervalMs)
                .orElse(assumedIntervalMs);
        long ageMs = nowMs - point.recoveryPointMs();
        if (point.recoveryPointMs() == BackupPoint.NEVER || ageMs <= intervalMs) return Optional.empty();
        return Optional.of("the backup is stale: its recovery point is " + ageMs / 1_000 + " s old, more than "
                + BackupSettings.INTERVAL + " (" + intervalMs
                + "). It can be restored up to that time. If the cluster is running, run chronik health.");
    }

    static List<String> objects(Stores stores, BackupPoint point) {
        List<Found> found = point.image().topicsById().keySet().stream()
                .flatMap(id -> Stream.ofNullable(point.image().tiers().logs().get(id)))
                .flatMap(logs -> logs.values().stream())
                .filter(log -> !log.isEmpty())
                .gather(Gatherers.mapConcurrent(PARALLEL_CHECKS, log -> check(stores, log)))
                .toList();
        List<String> problems = new ArrayList<>();
        List<String> damage = found.stream().flatMap(one -> one.damage.stream()).toList();
        if (!damage.isEmpty())
            problems.add(damage.size()
                    + " of the partitions cannot be restored in full; chronik backup verify names all objects. "
                    + damage.getFirst());
        found.stream()
                .flatMap(one -> one.urls.stream())
                .distinct()
                .filter(url -> !url.equals(stores.of("").url()))
                .forEach(url ->
                        problems.add("the backup still needs objects in " + url + ", which they were restored from"));
        return problems;
    }

    private static Found check(Stores stores, RemoteLog log) {
        try {
            List<RemoteSegment> segments = BackupPoints.await(
                            new Manifests(stores).read(log.manifest().orElseThrow()))
                    .segmentsFrom(log.startOffset());
            return new Found(
                    segments.stream()
                            .map(segment -> segment.location().url())
                            .distinct()
                            .toList(),
                    BackupPoints.await(Presence.missing(stores, segments)).stream()
                            .findFirst()
                            .map(segment -> segment.key() + " is missing, or has the wrong size."));
        } catch (StoreFailure e) {
            return switch (e.kind()) {
                case NO_SUCH_OBJECT, DAMAGED_OBJECT, NO_SUCH_BUCKET, ACCESS_DENIED ->
                    new Found(List.of(), Optional.ofNullable(e.getMessage()));
                default -> throw e;
            };
        }
    }
}
