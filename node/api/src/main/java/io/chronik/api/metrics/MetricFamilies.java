package io.chronik.api.metrics;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.Quantile;
import io.prometheus.metrics.model.snapshots.Quantiles;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/// The metrics of one scrape. A collector declares each metric once, and then adds a sample for each series:
///
///     Family size = families.gauge("kafka_log_log_size", "Size of the log.", "topic", "partition");
///     for (var log : logs) size.add(log.bytes(), log.topic(), log.partition());
///
/// Declare a metric even if it has no samples. The scrape omits it, but the metrics reference lists it. Used by one
/// thread.
public final class MetricFamilies {
    private static final double[] QUANTILES = {0.5, 0.75, 0.95, 0.98, 0.99, 0.999};

    /// `name` is as Prometheus sees it, with the suffix of its type.
    public record Definition(String name, String type, List<String> labels, String help) {}

    /// The series of one metric. Label values are given in the order of the declared names. A sample without label
    /// values is the total over all series.
    public static final class Family {
        private final String[] labelNames;
        private final BiConsumer<Double, Labels> samples;

        private Family(String[] labelNames, BiConsumer<Double, Labels> samples) {
            this.labelNames = labelNames;
            this.samples = samples;
        }

        public void add(long value, String... labelValues) {
            add((double) value, labelValues);
        }

        public void add(double value, String... labelValues) {
            samples.accept(value, labelValues.length == 0 ? Labels.EMPTY : Labels.of(labelNames, labelValues));
        }
    }

    /// The series of a summary, with quantiles since the start of the process.
    @FunctionalInterface
    public interface SummaryFamily {
        void add(Distribution values, String labelValue);
    }

    private final List<Definition> definitions = new ArrayList<>();
    private final List<Supplier<MetricSnapshot>> snapshots = new ArrayList<>();
    private final Map<String, Long> omitted = new TreeMap<>();
    private final boolean isCutOff;

    public MetricFamilies() {
        this(false);
    }

    public MetricFamilies(boolean isCutOff) {
        this.isCutOff = isCutOff;
    }

    /// Whether the node is cut off from the metadata quorum. A collector must then not wait for other nodes.
    public boolean isCutOff() {
        return isCutOff;
    }

    /// A gauge whose samples are dropped while the node [is cut off][#isCutOff], because they may be outdated.
    public Family gauge(String name, String help, String... labelNames) {
        Family family = localGauge(name, help, labelNames);
        return isCutOff ? new Family(labelNames, (_, _) -> {}) : family;
    }

    /// A gauge that stays true without current metadata, such as one of this node's process or disk.
    public Family localGauge(String name, String help, String... labelNames) {
        GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name).help(help);
        declare(new Definition(name, "gauge", List.of(labelNames), help), gauge::build);
        return new Family(
                labelNames,
                (value, labels) -> gauge.dataPoint(GaugeDataPointSnapshot.builder()
                        .value(value)
                        .labels(labels)
                        .build()));
    }

    /// `name` is without `_total`, which is appended.
    public Family counter(String name, String help, String... labelNames) {
        CounterSnapshot.Builder counter = CounterSnapshot.builder().name(name).help(help);
        declare(new Definition(name + "_total", "counter", List.of(labelNames), help), counter::build);
        return new Family(
                labelNames,
                (value, labels) -> counter.dataPoint(CounterDataPointSnapshot.builder()
                        .value(value)
                        .labels(labels)
                        .build()));
    }

    /// A gauge whose series all have the value 1. `name` is without `_info`, which is appended.
    public Family info(String name, String help, String... labelNames) {
        InfoSnapshot.Builder info = InfoSnapshot.builder().name(name).help(help);
        declare(new Definition(name + "_info", "gauge", List.of(labelNames), help), info::build);
        if (isCutOff) return new Family(labelNames, (_, _) -> {});
        return new Family(
                labelNames,
                (_, labels) -> info.dataPoint(
                        InfoDataPointSnapshot.builder().labels(labels).build()));
    }

    /// The values of a distribution are divided by `perUnit`.
    public SummaryFamily summary(String name, String help, double perUnit, String labelName) {
        SummarySnapshot.Builder summary = SummarySnapshot.builder().name(name).help(help);
        declare(new Definition(name, "summary", List.of(labelName), help), summary::build);
        return (values, labelValue) -> {
            long[] counts = values.counts();
            Quantile[] quantiles = Arrays.stream(QUANTILES)
                    .mapToObj(quantile -> new Quantile(quantile, values.quantile(quantile, counts) / perUnit))
                    .toArray(Quantile[]::new);
            summary.dataPoint(SummaryDataPointSnapshot.builder()
                    .count(Arrays.stream(counts).sum())
                    .sum(values.sum() / perUnit)
                    .quantiles(Quantiles.of(quantiles))
                    .labels(Labels.of(labelName, labelValue))
                    .build());
        };
    }

    /// Declares a histogram and adds its only series. The values of the distribution are divided by `perUnit`.
    public void histogram(String name, String help, Distribution values, double perUnit) {
        long[] bounds = values.bounds();
        double[] units = new double[bounds.length + 1];
        for (int i = 0; i < bounds.length; i++) units[i] = bounds[i] / perUnit;
        units[bounds.length] = Double.POSITIVE_INFINITY;
        HistogramSnapshot.Builder histogram = HistogramSnapshot.builder()
                .name(name)
                .help(help)
                .dataPoint(HistogramDataPointSnapshot.builder()
                        .classicHistogramBuckets(ClassicHistogramBuckets.of(units, values.counts()))
                        .sum(values.sum() / perUnit)
                        .build());
        declare(new Definition(name, "histogram", List.of(), help), histogram::build);
    }

    /// Notes that `count` things of this kind lack some series, or none if it is negative. Several metrics can lack
    /// the same things, so the largest count applies.
    public void omit(String kind, long count) {
        omitted.merge(kind, Math.max(0, count), Math::max);
    }

    /// Call it once, after all collectors.
    public void declareOmitted() {
        Family family = gauge(
                "chronik_metrics_omitted",
                "Things of this kind that lack some of their series in this scrape.",
                "kind");
        omitted.forEach((kind, count) -> family.add(count, kind));
    }

    private void declare(Definition definition, Supplier<MetricSnapshot> snapshot) {
        definitions.add(definition);
        snapshots.add(snapshot);
    }

    /// Adds nothing if `collector` throws, or if its samples are invalid, which shows only when they are built.
    public void addAllOrNone(MetricCollector collector) {
        MetricFamilies own = new MetricFamilies(isCutOff);
        collector.collect(own);
        for (MetricSnapshot snapshot : own.build()) snapshots.add(() -> snapshot);
        definitions.addAll(own.definitions);
        own.omitted.forEach(this::omit);
    }

    public List<Definition> definitions() {
        return List.copyOf(definitions);
    }

    public MetricSnapshots build() {
        return new MetricSnapshots(snapshots.stream()
                .map(Supplier::get)
                .filter(snapshot -> !snapshot.getDataPoints().isEmpty())
                .toList());
    }
}
