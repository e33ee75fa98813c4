package io.chronik.sql.node;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.sql.message.SqlError;
import io.chronik.sql.message.SqlStats;
import io.chronik.sql.process.EngineProcesses;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Counts a node's queries. Thread-safe.
public final class QueryMetrics {
    private final ChildPool pool;

    // Guarded by this object's monitor.
    private final Map<String, Long> outcomes = new TreeMap<>();
    private long elapsedMs;
    private long recordsRead;
    private long bytesRead;

    QueryMetrics(ChildPool pool) {
        this.pool = pool;
    }

    static String outcome(Optional<SqlError> error) {
        return error.map(each -> each.kind().name().toLowerCase(Locale.ROOT)).orElse("ok");
    }

    synchronized void onEnded(Optional<SqlError> error, SqlStats stats) {
        outcomes.merge(outcome(error), 1L, Long::sum);
        elapsedMs += stats.elapsedMs();
        recordsRead += stats.recordsRead();
        bytesRead += stats.bytesRead();
    }

    /// The metrics have no samples before the first query.
    public static void collect(
            MetricFamilies families, Optional<NodeQueries> queries, Optional<EngineProcesses> processes) {
        var ended = families.counter(
                "chronik_sql_queries", "SQL queries that have ended: ok, or the kind of error.", "outcome");
        var seconds = families.counter(
                "chronik_sql_query_seconds", "The duration of those queries, with their time in the queue.");
        var records = families.counter("chronik_sql_read_records", "Records that those queries have read.");
        var bytes = families.counter("chronik_sql_read_bytes", "Bytes that those queries have read from the log.");
        var running = families.localGauge("chronik_sql_running_queries", "SQL queries that have a child process.");
        var queued = families.localGauge("chronik_sql_queued_queries", "SQL queries that wait for a child process.");
        var children = families.localGauge("chronik_sql_processes", "Child processes that run DuckDB, busy or idle.");
        var starts = families.counter("chronik_sql_process_starts", "Starts of such processes.");
        var memory =
                families.localGauge("chronik_sql_process_resident_bytes", "The resident memory of all such processes.");
        queries.map(NodeQueries::metrics).ifPresent(counts -> {
            running.add(counts.pool.busyCount());
            queued.add(counts.pool.waitingCount());
            synchronized (counts) {
                counts.outcomes.forEach((outcome, count) -> ended.add(count, outcome));
                seconds.add(counts.elapsedMs / 1000.0);
                records.add(counts.recordsRead);
                bytes.add(counts.bytesRead);
            }
        });
        processes.ifPresent(all -> {
            children.add(all.runningCount());
            starts.add(all.startedCount());
            memory.add(all.residentBytes());
        });
    }
}
