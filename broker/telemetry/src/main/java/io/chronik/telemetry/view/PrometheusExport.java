package io.chronik.telemetry.view;

import io.chronik.admin.client.ClientInfo;
import io.chronik.admin.client.ClientInfo.ErrorCount;
import io.chronik.admin.client.ClientInfo.PushedMetric;
import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import io.chronik.telemetry.inventory.ClientInventory;
import io.chronik.telemetry.inventory.Drop;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;

/// Adds this node's clients to one scrape. Text from clients appears only in label values, so no client can declare a
/// metric or collide with one of the node's.
public final class PrometheusExport {
    /// A client that has left stays long enough for its last push to be scraped.
    private static final long GONE_MS = 120_000;

    private record Series(Family family, List<String> labels) {}

    private record Sample(Series series, double value) {}

    private final int maxSeries;
    private final Family connections;
    private final Family errors;
    private final Family gauges;
    private final Family counters;
    private final Family pushes;
    private final Family drops;
    private final Family omitted;

    public PrometheusExport(MetricFamilies families, int maxSeries) {
        this.maxSeries = maxSeries;
        String[] ofMetric = {"client_id", "client_instance_id", "metric", "topic", "labels"};
        connections = families.localGauge(
                "chronik_client_connections", "Open connections of a client.", "client_id", "software", "version");
        errors = families.counter(
                "chronik_client_errors", "Error codes that a client was sent.", "client_id", "api", "error");
        gauges = families.localGauge(
                "chronik_client_gauge", "The latest value of a gauge that a client pushes.", ofMetric);
        counters = families.counter(
                "chronik_client_counter", "The total of a counter that a client pushes to this node.", ofMetric);
        pushes = families.counter(
                "chronik_telemetry_pushes", "Pushes of client metrics, by the error code of the response.", "error");
        drops = families.counter(
                "chronik_telemetry_dropped",
                "What the list of clients had no room for: a `client`, the `activity` of a request, or a pushed"
                        + " `point`. `unsupported` points are histograms, summaries, too long or too many.",
                "kind");
        omitted = families.localGauge(
                "chronik_telemetry_omitted_series",
                "Series about clients that this scrape leaves out because of chronik.telemetry.prometheus.max.series.");
    }

    public void add(ClientInventory inventory, Map<Errors, Long> pushCounts, long nowNs) {
        pushCounts.forEach((error, count) -> pushes.add(count, error.name()));
        for (Drop kind : Drop.values())
            drops.add(inventory.dropCount(kind), kind.name().toLowerCase(Locale.ROOT));
        addFairly(inventory
                .all(nowNs)
                .filter(client -> client.connections() > 0 || client.idleMs() < GONE_MS)
                .map(this::samples)
                .sorted(Comparator.comparingInt(List::size))
                .toList());
    }

    /// `clients` are sorted by size, so what the small ones leave of their share goes to the large ones.
    private void addFairly(List<List<Sample>> clients) {
        // Clients at different addresses may have the same labels, and a duplicate would fail the whole scrape.
        Map<Series, Double> values = new HashMap<>();
        long omittedCount = 0;
        int waiting = clients.size();
        for (List<Sample> samples : clients) {
            int share = Math.min(samples.size(), Math.ceilDiv(maxSeries - values.size(), waiting--));
            for (Sample sample : samples.subList(0, share)) values.merge(sample.series, sample.value, Double::sum);
            omittedCount += samples.size() - share;
        }
        values.forEach((series, value) -> series.family.add(value, series.labels.toArray(String[]::new)));
        omitted.add(omittedCount);
    }

    /// The most important first.
    private List<Sample> samples(ClientInfo client) {
        String id = client.clientId();
        List<Sample> samples = new ArrayList<>();
        samples.add(sample(connections, client.connections(), id, client.software(), client.version()));
        for (ErrorCount error : client.errors())
            samples.add(sample(errors, (double) error.count(), id, error.api(), error.error()));
        for (PushedMetric metric : client.metrics()) {
            // Prometheus rejects a negative counter.
            Family family = metric.isCounter() && metric.value() >= 0 ? counters : gauges;
            String topic = metric.topic().orElse("");
            samples.add(sample(family, metric.value(), id, metric.instanceId(), metric.name(), topic, metric.labels()));
        }
        return samples;
    }

    private static Sample sample(Family family, double value, String... labels) {
        return new Sample(new Series(family, List.of(labels)), value);
    }
}
