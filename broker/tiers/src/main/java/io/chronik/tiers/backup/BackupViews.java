package io.chronik.tiers.backup;

import io.chronik.admin.backup.BackupStatus;
import io.chronik.admin.backup.ObjectIssue;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.ObjectStore;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.store.Stores;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Describes a backup to the operator.
public final class BackupViews {
    private static final int MAX_OLDEST = 5;

    private BackupViews() {}

    /// Reads the status from the store alone. Blocks.
    ///
    /// @param intervalMs how old the recovery point may be, if the store does not say
    public static BackupStatus ofStore(Stores stores, long nowMs, long intervalMs) {
        ObjectStore store = stores.of("");
        BackupPoints points = new BackupPoints(store);
        BackupPoint written = points.newest(null);
        BackupPoint point = points.renewed(written);
        List<String> problems = new ArrayList<>();
        if (point.recoveryPointMs() == BackupPoint.NEVER) problems.add(incomplete(point));
        if (point.secrets() == BackupPoint.Secrets.OMITTED) problems.add(withoutSecrets());
        StoredChecks.staleness(store, point, nowMs, intervalMs).ifPresent(problems::add);
        problems.addAll(StoredChecks.objects(stores, point));
        Stored stored = Stored.of(point, written.timeMs(), points.list().size());
        return status(store.url(), stored, nowMs, -1, false, Optional.empty(), problems, List.of());
    }

    /// The part of a status that changes only when the store does.
    record Stored(
            String clusterId,
            long recoveryPointMs,
            long pointMs,
            int points,
            int topics,
            int partitions,
            long sizeBytes,
            String secrets,
            List<BackupStatus.Partition> oldest) {
        static Stored nothing(String clusterId) {
            return new Stored(clusterId, BackupPoint.NEVER, -1, 0, 0, 0, 0, "none", List.of());
        }

        static Stored of(BackupPoint point, long pointMs, int points) {
            long recoveryPointMs = point.recoveryPointMs();
            List<BackupStatus.Partition> partitions = partitionsOf(point);
            long sizeBytes = point.image().topicsById().keySet().stream()
                    .flatMap(
                            id -> Stream.ofNullable(point.image().tiers().logs().get(id)))
                    .flatMap(logs -> logs.values().stream())
                    .mapToLong(RemoteLog::sizeBytes)
                    .sum();
            String secrets = switch (point.secrets()) {
                case NONE -> "none";
                case OMITTED -> "omitted";
                case LOCKED, INCLUDED -> "encrypted";
            };
            List<BackupStatus.Partition> oldest = partitions.stream()
                    .filter(partition -> partition.completeMs() == recoveryPointMs && recoveryPointMs < point.timeMs())
                    .limit(MAX_OLDEST)
                    .toList();
            return new Stored(
                    point.clusterId(),
                    recoveryPointMs,
                    pointMs,
                    points,
                    point.image().topicsById().size(),
                    partitions.size(),
                    sizeBytes,
                    secrets,
                    oldest);
        }
    }

    static BackupStatus status(
            String url,
            Stored stored,
            long nowMs,
            long intervalMs,
            boolean running,
            Optional<Long> keptMs,
            List<String> problems,
            List<ObjectIssue> issues) {
        return new BackupStatus(
                url,
                stored.clusterId,
                nowMs,
                stored.recoveryPointMs,
                stored.pointMs,
                intervalMs,
                stored.points,
                stored.topics,
                stored.partitions,
                stored.sizeBytes,
                stored.secrets,
                problems.isEmpty() ? List.of() : stored.oldest,
                running,
                keptMs,
                problems,
                issues);
    }

    /// What an operator should know about a point that is otherwise intact.
    public static String incomplete(BackupPoint point) {
        long count = partitionsOf(point).stream()
                .filter(partition -> partition.completeMs() == BackupPoint.NEVER)
                .count();
        return "the backup has no recovery point yet: " + count + (count == 1 ? " partition has" : " partitions have")
                + " never been copied completely";
    }

    public static String withoutSecrets() {
        return "the backup lacks SCRAM credentials, delegation tokens and the credentials of links, because the cluster"
                + " has no key to encrypt them with: set " + BackupSettings.KEY_FILE + " on all nodes";
    }

    static String late(Stored stored, long nowMs, long intervalMs) {
        String state = stored.recoveryPointMs == BackupPoint.NEVER
                ? "the backup has no recovery point yet"
                : "the backup's recovery point is " + (nowMs - stored.recoveryPointMs) / 1_000 + " s old, more than "
                        + BackupSettings.INTERVAL + " (" + intervalMs + ")";
        return state + ": run chronik backup status for the partitions that are behind, and look for an open"
                + " transaction, a partition without a leader, or a slow store";
    }

    private static List<BackupStatus.Partition> partitionsOf(BackupPoint point) {
        List<BackupStatus.Partition> partitions = new ArrayList<>();
        for (TopicImage topic : new TreeMap<>(point.image().topicsByName()).values()) {
            for (int index = 0; index < topic.partitions().size(); index++) {
                partitions.add(new BackupStatus.Partition(topic.name(), index, point.completeMs(topic.id(), index)));
            }
        }
        return partitions;
    }
}
