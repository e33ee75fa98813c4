package io.chronik.cli.generate;

import io.chronik.protocol.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A Grafana dashboard. The top row has figures that should be 0 or constant, and the charts follow below.
final class Dashboard {
    private static final int COLUMNS = 24;
    private static final String TOPICS = "kafka_server_brokertopicmetrics_";
    private static final Reference SOURCE = new Reference("prometheus", "${source}");

    /// `{}` in an expression is replaced by a selector for the chosen job.
    private record Query(String title, String unit, String expression) {}

    private static final List<Query> FIGURES = List.of(
            new Query("Nodes", "none", "max(kafka_brokers{})"),
            new Query(
                    "Partitions without a leader",
                    "none",
                    "sum(kafka_controller_kafkacontroller_offlinepartitionscount{})"),
            new Query("Under min ISR", "none", "sum(kafka_server_replicamanager_underminisrpartitioncount{})"),
            new Query("Under-replicated", "none", "sum(kafka_server_replicamanager_underreplicatedpartitions{})"));

    private static final List<Query> CHARTS = List.of(
            new Query("Records in", "cps", byTopic("messagesin_total")),
            new Query("Bytes in", "Bps", byTopic("bytesin_total")),
            new Query("Bytes out", "Bps", byTopic("bytesout_total")),
            new Query("Lag in records", "short", "sum by (consumergroup) (kafka_consumergroup_lag{})"),
            new Query("Lag in time", "s", "max by (consumergroup) (chronik_consumergroup_lag_seconds{})"),
            new Query(
                    "Joins, leaves, fencings",
                    "short",
                    "sum by (consumergroup, event) (increase(chronik_consumergroup_events_total{}[5m]))"),
            new Query(
                    "fsync p99",
                    "s",
                    "histogram_quantile(0.99, sum by (instance, le)"
                            + " (rate(chronik_wal_fsync_seconds_bucket{}[$__rate_interval])))"),
            new Query("Size of topics", "bytes", "sum by (topic) (kafka_log_log_size{})"),
            new Query(
                    "CPU usage in cores",
                    "short",
                    "sum by (instance) (rate(process_cpu_seconds_total{}[$__rate_interval]))"),
            new Query("Queued records", "short", "sum by (group, state) (chronik_share_records{})"),
            new Query("Oldest queued record", "s", "max by (group) (chronik_share_oldest_record_age_seconds{})"),
            new Query(
                    "Queue outcomes",
                    "cps",
                    "sum by (group, outcome) (rate(chronik_share_outcomes_total{}[$__rate_interval]))"),
            new Query("Size in the object store", "bytes", "sum by (topic) (chronik_storage_remote_bytes{})"),
            new Query("Upload lag", "s", "max by (topic) (chronik_storage_upload_lag_seconds{})"),
            new Query(
                    "Requests to the object store",
                    "reqps",
                    "sum by (operation) (rate(chronik_storage_requests_total{}[$__rate_interval]))"),
            new Query("Link lag in records", "short", "sum by (link) (chronik_link_lag_records{})"),
            new Query("Link lag in time", "s", "max by (link) (chronik_link_lag_seconds{})"),
            new Query(
                    "Link bytes", "Bps", "sum by (link) (rate(chronik_link_copied_bytes_total{}[$__rate_interval]))"));

    // The parts of Grafana's JSON model that this dashboard uses.
    private record Model(
            String uid,
            String title,
            int schemaVersion,
            String refresh,
            Range time,
            Map<String, List<Variable>> templating,
            List<Panel> panels) {}

    private record Range(String from, String to) {}

    private record Reference(String type, String uid) {}

    private record Variable(String name, String type, String query, Optional<Reference> datasource, int refresh) {}

    private record Panel(
            int id,
            String type,
            String title,
            Reference datasource,
            Cell gridPos,
            Object fieldConfig,
            List<Expression> targets) {}

    private record Cell(int x, int y, int w, int h) {}

    private record Expression(String refId, String expr, String legendFormat) {}

    private Dashboard() {}

    static String json() {
        List<Panel> panels = new ArrayList<>();
        add(panels, "stat", FIGURES, new Cell(0, 0, 6, 4));
        add(panels, "timeseries", CHARTS, new Cell(0, 4, 8, 8));
        List<Variable> variables = List.of(
                new Variable("source", "datasource", "prometheus", Optional.empty(), 1),
                new Variable("job", "query", "label_values(chronik_storage_state, job)", Optional.of(SOURCE), 1));
        return Json.line(new Model(
                "chronik", "Chronik", 39, "30s", new Range("now-1h", "now"), Map.of("list", variables), panels));
    }

    private static String byTopic(String counter) {
        return "sum by (topic) (rate(" + TOPICS + counter + "{job=\"$job\",topic!=\"\"}[$__rate_interval]))";
    }

    private static void add(List<Panel> panels, String type, List<Query> queries, Cell first) {
        for (int i = 0; i < queries.size(); i++) {
            Query query = queries.get(i);
            Cell cell = new Cell(i * first.w % COLUMNS, first.y + i * first.w / COLUMNS * first.h, first.w, first.h);
            panels.add(new Panel(
                    panels.size() + 1,
                    type,
                    query.title,
                    SOURCE,
                    cell,
                    Map.of("defaults", Map.of("unit", query.unit)),
                    List.of(new Expression("A", query.expression.replace("{}", "{job=\"$job\"}"), "__auto"))));
        }
    }
}
