package io.chronik.cli.generate;

import io.chronik.protocol.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// A Grafana dashboard. The top row has the [figures][Figure] of the cluster's health, and the charts follow below.
final class Dashboard {
    private static final int COLUMNS = 24;
    private static final String TOPICS = "kafka_server_brokertopicmetrics_";
    /// Where targets have no namespace, the variable is empty, and so matches them.
    private static final String NODES = "job=\"$job\",namespace=\"$namespace\"";

    private static final Reference SOURCE = new Reference("prometheus", "${source}");

    /// `$nodes` in an expression stands for the label matchers of the chosen cluster.
    private record Query(String title, String unit, String expression) {}

    private static final List<Query> CHARTS = List.of(
            new Query("Records in", "cps", byTopic("messagesin_total")),
            new Query("Bytes in", "Bps", byTopic("bytesin_total")),
            new Query("Bytes out", "Bps", byTopic("bytesout_total")),
            new Query("Lag in records", "short", "sum by (consumergroup) (kafka_consumergroup_lag{$nodes})"),
            new Query("Lag in time", "s", "max by (consumergroup) (chronik_consumergroup_lag_seconds{$nodes})"),
            new Query(
                    "Joins, leaves, fencings",
                    "short",
                    "sum by (consumergroup, event) (increase(chronik_consumergroup_events_total{$nodes}[5m]))"),
            new Query(
                    "fsync p99",
                    "s",
                    "histogram_quantile(0.99, sum by (instance, le)"
                            + " (rate(chronik_wal_fsync_seconds_bucket{$nodes}[$__rate_interval])))"),
            new Query("Size of topics", "bytes", "sum by (topic) (kafka_log_log_size{$nodes})"),
            new Query("Writable disk space", "bytes", "sum by (instance) (chronik_disk_writable_bytes{$nodes})"),
            new Query("Disk use", "bytes", "sum by (instance, kind) (chronik_disk_used_bytes{$nodes})"),
            new Query("Time until a disk is full", "s", "min by (instance) (chronik_disk_full_in_seconds{$nodes})"),
            new Query(
                    "CPU usage in cores",
                    "short",
                    "sum by (instance) (rate(process_cpu_seconds_total{$nodes}[$__rate_interval]))"),
            new Query("Queued records", "short", "sum by (group, state) (chronik_share_records{$nodes})"),
            new Query("Oldest queued record", "s", "max by (group) (chronik_share_oldest_record_age_seconds{$nodes})"),
            new Query(
                    "Queue outcomes",
                    "cps",
                    "sum by (group, outcome) (rate(chronik_share_outcomes_total{$nodes}[$__rate_interval]))"),
            new Query("Size in the object store", "bytes", "sum by (topic) (chronik_storage_remote_bytes{$nodes})"),
            new Query("Upload lag", "s", "max by (topic) (chronik_storage_upload_lag_seconds{$nodes})"),
            new Query(
                    "Requests to the object store",
                    "reqps",
                    "sum by (operation) (rate(chronik_storage_requests_total{$nodes}[$__rate_interval]))"),
            new Query("Link lag in records", "short", "sum by (link) (chronik_link_lag_records{$nodes})"),
            new Query("Link lag in time", "s", "max by (link) (chronik_link_lag_seconds{$nodes})"),
            new Query(
                    "Link bytes",
                    "Bps",
                    "sum by (link) (rate(chronik_link_copied_bytes_total{$nodes}[$__rate_interval]))"));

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
            Object options,
            List<Expression> targets) {}

    private record Cell(int x, int y, int w, int h) {}

    private record Expression(String refId, String expr, String legendFormat, boolean instant, boolean range) {}

    private record FigureStyle(String unit, Color color, List<Mapping> mappings) {}

    private record Color(String mode, String fixedColor) {}

    private record Mapping(String type, Map<String, Shown> options) {}

    private record Shown(String text, String color) {}

    private record FigureOptions(String colorMode, String graphMode, Map<String, List<String>> reduceOptions) {}

    private Dashboard() {}

    static String json() {
        List<Panel> panels = new ArrayList<>();
        List<Figure> figures = Figure.all();
        for (int i = 0; i < figures.size(); i++)
            panels.add(figure(panels.size() + 1, figures.get(i), new Cell(4 * i, 0, 4, 4)));
        for (int i = 0; i < CHARTS.size(); i++)
            panels.add(
                    chart(panels.size() + 1, CHARTS.get(i), new Cell(8 * i % COLUMNS, 4 + 8 * i / COLUMNS * 8, 8, 8)));
        List<Variable> variables = List.of(
                new Variable("source", "datasource", "prometheus", Optional.empty(), 1),
                new Variable("job", "query", "label_values(chronik_node_handed_over, job)", Optional.of(SOURCE), 1),
                new Variable(
                        "namespace", "query", "label_values(up{job=\"$job\"}, namespace)", Optional.of(SOURCE), 1));
        return Json.line(new Model(
                "chronik", "Chronik", 39, "30s", new Range("now-1h", "now"), Map.of("list", variables), panels));
    }

    private static String byTopic(String counter) {
        return "sum by (topic) (rate(" + TOPICS + counter + "{$nodes,topic!=\"\"}[$__rate_interval]))";
    }

    /// The query is an instant one. Over a range, Grafana would show the last value from before an outage.
    private static Panel figure(int id, Figure figure, Cell cell) {
        Map<String, Shown> special = new TreeMap<>();
        figure.special()
                .forEach(each -> special.put(Integer.toString(each.value()), new Shown(each.text(), each.color())));
        var style = new FigureStyle("none", new Color("fixed", figure.color()), List.of(new Mapping("value", special)));
        return new Panel(
                id,
                "stat",
                figure.title(),
                SOURCE,
                cell,
                Map.of("defaults", style),
                new FigureOptions("background", "none", Map.of("calcs", List.of("last"))),
                targets(figure.expression(), true));
    }

    private static Panel chart(int id, Query query, Cell cell) {
        return new Panel(
                id,
                "timeseries",
                query.title,
                SOURCE,
                cell,
                Map.of("defaults", Map.of("unit", query.unit)),
                Map.of(),
                targets(query.expression, false));
    }

    private static List<Expression> targets(String expression, boolean instant) {
        return List.of(new Expression("A", expression.replace("$nodes", NODES), "__auto", instant, !instant));
    }
}
