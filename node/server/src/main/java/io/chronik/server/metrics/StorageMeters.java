package io.chronik.server.metrics;

import io.chronik.api.metrics.Distribution;
import io.chronik.api.metrics.MetricFamilies;
import io.chronik.log.config.SyncRoute;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/// The duration and size of group commits, each of which makes the appends to several partitions durable.
final class StorageMeters {
    /// The buckets go from 50 us to about 50 s.
    private final Distribution fsyncNs = Distribution.exponential(50_000, 2, 21);
    /// The buckets go from 256 bytes to 1 GiB.
    private final Distribution batchBytes = Distribution.exponential(256, 4, 12);

    private final Distribution partitions = Distribution.exponential(1, 2, 13);
    private final LongAdder failures = new LongAdder();
    private final Map<SyncRoute, LongAdder> commits = new EnumMap<>(SyncRoute.class);

    StorageMeters() {
        for (SyncRoute route : SyncRoute.values()) commits.put(route, new LongAdder());
    }

    void onRouted(SyncRoute route) {
        Objects.requireNonNull(commits.get(route)).increment();
    }

    void onGroupCommit(int partitionCount, long bytes, long durationNs) {
        fsyncNs.observe(durationNs);
        batchBytes.observe(bytes);
        partitions.observe(partitionCount);
    }

    void onSyncFailed() {
        failures.increment();
    }

    TrafficTotals.Durations fsyncs() {
        return new TrafficTotals.Durations(fsyncNs);
    }

    void collect(MetricFamilies families) {
        families.histogram("chronik_wal_fsync_seconds", "Duration of a group commit (fsync).", fsyncNs, 1e9);
        families.histogram(
                "chronik_group_commit_batch_bytes", "Bytes made durable by one group commit.", batchBytes, 1);
        families.histogram(
                "chronik_group_commit_partitions", "Partitions made durable by one group commit.", partitions, 1);
        var byRoute = families.counter(
                "chronik_group_commits", "Group commits by route: journal, overlapped, segments or syncfs.", "route");
        commits.forEach((route, count) -> byRoute.add(count.sum(), route.label()));
        families.counter("chronik_wal_fsync_failures", "Failed group commits. The first one stops the process.")
                .add(failures.sum());
    }
}
