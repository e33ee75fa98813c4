package io.chronik.iceberg;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.iceberg.message.TableStatus;
import io.chronik.iceberg.node.NodeTables;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// The metrics of the tables that a node commits.
final class IcebergMetrics {
    private IcebergMetrics() {}

    static void collect(MetricFamilies families, Optional<NodeTables> tables) {
        var active = families.gauge(
                "chronik_iceberg_active",
                "1 while an Iceberg table that this node commits is written; 0 if it is starting, failing or stopped.",
                "topic");
        var converting = families.gauge(
                "chronik_iceberg_converting", "1 while the table's files are converted for other columns.", "topic");
        var lag = families.gauge("chronik_iceberg_lag_offsets", "Committed offsets that the table lacks.", "topic");
        var committed = families.gauge(
                "chronik_iceberg_last_commit_timestamp_seconds", "The time of the table's newest snapshot.", "topic");
        var rows = families.gauge("chronik_iceberg_rows", "Rows in the table.", "topic");
        var files = families.gauge("chronik_iceberg_files", "Data and delete files in its newest snapshot.", "topic");
        var bytes = families.gauge("chronik_iceberg_bytes", "The size of those files.", "topic");
        var errors = families.gauge(
                "chronik_iceberg_error_records", "Records that were written with a reason in `_error`.", "topic");
        var missed = families.gauge(
                "chronik_iceberg_missed_offsets",
                "Offsets that were deleted, compacted or skipped before the table had them.",
                "topic");
        var failures = families.counter(
                "chronik_iceberg_failures", "Failed attempts to write or maintain the table.", "topic");
        if (tables.isEmpty()) return;
        Set<String> seen = new HashSet<>();
        tables.get().forEachStatus((status, failureCount) -> {
            String topic = status.topic();
            if (!seen.add(topic)) return; // A deleted topic of this name is ending its last round.
            boolean isConverting = status.state().equals(TableStatus.CONVERTING);
            active.add(status.state().equals(TableStatus.ACTIVE) || isConverting ? 1 : 0, topic);
            converting.add(isConverting ? 1 : 0, topic);
            status.lagOffsets().ifPresent(offsets -> lag.add(offsets, topic));
            status.lastCommitMs().ifPresent(timeMs -> committed.add(timeMs / 1_000, topic));
            rows.add(status.rows(), topic);
            files.add(status.files(), topic);
            bytes.add(status.bytes(), topic);
            errors.add(status.errorRecords(), topic);
            missed.add(status.missedOffsets(), topic);
            failures.add(failureCount, topic);
        });
    }
}
