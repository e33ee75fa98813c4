package io.chronik.tiers.status;

import io.chronik.admin.backup.BackupStatus;
import io.chronik.admin.backup.ObjectIssue;
import io.chronik.admin.storage.StorageStatus.LocalLog;
import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import io.chronik.metadata.ClusterImage;
import io.chronik.objectstore.StoreFailure;
import io.chronik.objectstore.StoreMeter;
import io.chronik.tiers.collect.CollectorStatus;
import io.chronik.tiers.copy.Copier;
import io.chronik.tiers.read.RemoteReads;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.ToLongFunction;

/// The metrics of the object store. A node without one declares them, and has no samples.
final class StorageMetrics {
    private static final String PREFIX = "chronik_storage_";

    private StorageMetrics() {}

    static void collect(
            MetricFamilies families,
            ClusterImage image,
            Map<String, SortedMap<Integer, LocalLog>> led,
            Optional<StorageParts> parts) {
        topics(families, image, led);
        requests(families, parts.map(StorageParts::meter));
        cache(families, parts.map(used -> used.reads().stats()));
        cleanup(families, parts.map(used -> used.collector().collector().status()));
        objects(families, parts.map(StorageParts::copier));
        backup(families, parts.flatMap(used -> used.backup().get()));
    }

    private static void objects(MetricFamilies families, Optional<Copier> copier) {
        add(
                families.counter(
                        PREFIX + "repaired_objects", "Missing or damaged objects that this node has uploaded again."),
                copier,
                Copier::repairedObjects);
        Family partitions = families.gauge(
                PREFIX + "unreliable_partitions",
                "Partitions that this node leads whose objects are `unchecked`, `repairing`, `lost`, or `foreign`"
                        + " (in the store that they were restored from).",
                "kind");
        if (copier.isEmpty()) return;
        List<ObjectIssue> issues = copier.get().objectIssues();
        for (ObjectIssue.Kind kind : ObjectIssue.Kind.values())
            partitions.add(
                    issues.stream()
                            .filter(issue -> issue.kind() == kind)
                            .mapToLong(ObjectIssue::partitions)
                            .sum(),
                    label(kind));
    }

    private static void topics(
            MetricFamilies families, ClusterImage image, Map<String, SortedMap<Integer, LocalLog>> led) {
        Family remote = families.gauge(
                PREFIX + "remote_bytes", "Size in the object store of the partitions that this node leads.", "topic");
        Family pending = families.gauge(
                PREFIX + "upload_lag_bytes",
                "Bytes of those partitions that are not uploaded, including their active segments.",
                "topic");
        Family lag = families.gauge(
                PREFIX + "upload_lag_seconds",
                "Longest time for which an upload of one of those partitions has been due.",
                "topic");
        led.forEach((name, logs) -> image.topic(name).ifPresent(topic -> {
            remote.add(
                    logs.keySet().stream()
                            .mapToLong(index ->
                                    image.tiers().remoteLog(topic.id(), index).sizeBytes())
                            .sum(),
                    name);
            pending.add(logs.values().stream().mapToLong(LocalLog::pendingBytes).sum(), name);
            lag.add(logs.values().stream().mapToLong(LocalLog::lagMs).max().orElse(0) / 1_000.0, name);
        }));
    }

    private static void requests(MetricFamilies families, Optional<StoreMeter> ifUsed) {
        Family requests = families.counter(
                PREFIX + "requests", "Requests to object stores, without the retries of the S3 client.", "operation");
        Family bytes = families.counter(
                PREFIX + "transferred_bytes", "Bytes that were uploaded (`put`) or downloaded (`get`).", "operation");
        Family failures = families.counter(
                PREFIX + "failures", "Requests to object stores that failed, by cause.", "operation", "kind");
        if (ifUsed.isEmpty()) return;
        StoreMeter meter = ifUsed.get();
        for (StoreMeter.Operation operation : StoreMeter.Operation.values()) {
            requests.add(meter.requests(operation), label(operation));
            bytes.add(meter.bytes(operation), label(operation));
            for (StoreFailure.Kind kind : StoreFailure.Kind.values()) {
                failures.add(meter.failures(operation, kind), label(operation), label(kind));
            }
        }
    }

    private static void cache(MetricFamilies families, Optional<RemoteReads.Stats> stats) {
        add(
                families.localGauge(PREFIX + "cache_used_bytes", "Heap that the cache of remote records uses."),
                stats,
                RemoteReads.Stats::usedBytes);
        add(
                families.localGauge(PREFIX + "cache_limit_bytes", "Heap that the cache of remote records may use."),
                stats,
                RemoteReads.Stats::capacityBytes);
        add(
                families.counter(PREFIX + "cache_hits", "Reads of remote records that the cache served."),
                stats,
                RemoteReads.Stats::hits);
        add(
                families.counter(PREFIX + "cache_misses", "Blocks of remote records that a reader had to wait for."),
                stats,
                RemoteReads.Stats::misses);
        add(
                families.counter(
                        PREFIX + "read_failures", "Downloads for consumers that failed, or whose checksum was wrong."),
                stats,
                RemoteReads.Stats::failures);
    }

    private static void cleanup(MetricFamilies families, Optional<CollectorStatus> status) {
        add(
                families.counter(
                        PREFIX + "sweeps", "Completed searches for unused objects, which the controller runs."),
                status,
                CollectorStatus::sweeps);
        add(
                families.counter(PREFIX + "deleted_objects", "Unused objects that this node has deleted."),
                status,
                CollectorStatus::deletedObjects);
        add(
                families.counter(PREFIX + "deleted_bytes", "Size of the unused objects that this node has deleted."),
                status,
                CollectorStatus::deletedBytes);
    }

    private static void backup(MetricFamilies families, Optional<BackupStatus> status) {
        add(
                families.gauge(
                        "chronik_backup_recovery_point_timestamp_seconds",
                        "Time up to which the backup has all committed records, or 0 before the first backup. Only the controller reports it."),
                status,
                backup -> Math.max(0, backup.recoveryPointMs()) / 1_000);
        add(
                families.gauge(
                        "chronik_backup_points", "Backup points in the object store. Only the controller reports it."),
                status,
                BackupStatus::points);
    }

    private static <T> void add(Family family, Optional<T> source, ToLongFunction<T> value) {
        source.ifPresent(present -> family.add(value.applyAsLong(present)));
    }

    private static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
