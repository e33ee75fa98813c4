package io.chronik.bench.report;

import static io.chronik.bench.report.Numbers.number;

import io.chronik.bench.cases.Applications;
import io.chronik.bench.cases.Case;
import io.chronik.bench.cases.Cases;
import io.chronik.bench.cases.ProductionLoads;
import io.chronik.bench.cases.Volumes;
import io.chronik.bench.load.Metric;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Renders the Markdown table of the most important figures. Rows without results of both brokers are left out.
public final class HeadlineTable {
    private static final String MORE = "more";
    private static final String LESS = "less";
    private static final String CPU = "… broker CPU, s per GiB";
    private static final String P99 = "… end-to-end p99, ms";

    private static final Row FAILOVER = row(
            "three nodes, kill -9 of a leader: ms without an ack", "failover-kill-leader", Metric.UNAVAILABLE_MS, LESS);

    private static final List<Row> README_ROWS = List.of(
            row("three nodes, full speed: MiB/s", Applications.CLUSTER_FULL_16, Metric.MIB_PER_SECOND, MORE),
            row(
                    "three nodes with TLS, SCRAM, ACLs and lz4, 20,000 records/s: broker CPU, s per GiB",
                    ProductionLoads.TLS_CLUSTER,
                    Metric.CPU_PER_GIB,
                    LESS),
            FAILOVER,
            row("one node, full speed: broker CPU, s per GiB", Applications.FULL_16, Metric.CPU_PER_GIB, LESS),
            row(
                    "one node on a cloud volume, 10,000 records/s: end-to-end p50, ms",
                    Volumes.RATE_16,
                    Metric.P50_MS,
                    LESS),
            row(
                    "one node, one producer that waits for each ack: acks/s",
                    Cases.SYNC_ONE,
                    Metric.RECORDS_PER_SECOND,
                    MORE));

    /// What `quick` prints and `guard` judges.
    static final List<Row> ROWS = List.of(
            row("full speed, 16 partitions: MiB/s", Applications.FULL_16, Metric.MIB_PER_SECOND, MORE),
            row(CPU, Applications.FULL_16, Metric.CPU_PER_GIB, LESS),
            row("full speed, 1,000 partitions: MiB/s", Applications.FULL_1000, Metric.MIB_PER_SECOND, MORE),
            row(CPU, Applications.FULL_1000, Metric.CPU_PER_GIB, LESS),
            row("full speed, three groups: MiB/s", Applications.THREE_GROUPS, Metric.MIB_PER_SECOND, MORE),
            row(CPU, Applications.THREE_GROUPS, Metric.CPU_PER_GIB, LESS),
            row("10,000/s, 16 partitions: broker CPU, s per GiB", Applications.RATE_16, Metric.CPU_PER_GIB, LESS),
            row(P99, Applications.RATE_16, Metric.P99_MS, LESS),
            row("20,000/s, 100 partitions: broker CPU, s per GiB", Applications.RATE_100, Metric.CPU_PER_GIB, LESS),
            row(P99, Applications.RATE_100, Metric.P99_MS, LESS),
            row("three nodes, full speed: MiB/s", Applications.CLUSTER_FULL_16, Metric.MIB_PER_SECOND, MORE),
            row(CPU, Applications.CLUSTER_FULL_16, Metric.CPU_PER_GIB, LESS),
            row("three nodes, 10,000/s: broker CPU, s per GiB", Applications.CLUSTER_RATE_16, Metric.CPU_PER_GIB, LESS),
            row(P99, Applications.CLUSTER_RATE_16, Metric.P99_MS, LESS),
            row(
                    "three nodes, 20,000/s: broker CPU, s per GiB",
                    Applications.CLUSTER_RATE_100,
                    Metric.CPU_PER_GIB,
                    LESS),
            row(P99, Applications.CLUSTER_RATE_100, Metric.P99_MS, LESS),
            FAILOVER,
            row("start to the first response: s", "start-stop", "startSeconds", LESS));

    private final Results results;

    public HeadlineTable(Results results) {
        this.results = results;
    }

    record Row(String title, String caseName, String metric, String better) {
        boolean moreIsBetter() {
            return better.equals(MORE);
        }
    }

    private static Row row(String title, String caseName, String metric, String better) {
        return new Row(title, caseName, metric, better);
    }

    /// The cases of the rows that one node can show.
    public static List<Case> casesOfOneNode() {
        Set<String> names = ROWS.stream().map(Row::caseName).collect(Collectors.toSet());
        return Cases.all().stream()
                .filter(each -> names.contains(each.name()))
                .filter(each -> switch (each) {
                    case Case.App app -> app.nodes() == 1;
                    case Case.Load _, Case.Lifecycle _ -> true;
                    case Case.Series _, Case.Scale _ -> false;
                })
                .toList();
    }

    /// The rows that the README shows.
    public String render() {
        return render(README_ROWS);
    }

    /// All rows that were measured.
    public String renderMeasured() {
        return render(ROWS);
    }

    private String render(List<Row> rows) {
        StringBuilder out = new StringBuilder("| | Chronik, on disk | Kafka, in the page cache | Chronik / Kafka |"
                + " better |\n|---|---|---|---|---|\n");
        for (Row row : rows) cells(row).ifPresent(cells -> out.append("| " + row.title + " | " + cells + " |\n"));
        return out.toString();
    }

    /// The ratio is that of the two medians as they are printed, so that a reader can check it.
    private Optional<String> cells(Row row) {
        return median(row, Cases.CHRONIK)
                .flatMap(chronik -> median(row, Cases.KAFKA)
                        .map(kafka -> String.join(
                                " | ",
                                number(chronik),
                                number(kafka),
                                "**" + number(chronik / kafka) + "**",
                                row.better)));
    }

    private Optional<Double> median(Row row, String broker) {
        return Statistics.of(results.values(row.caseName, broker, row.metric))
                .map(runs -> Numbers.rounded(runs.median()));
    }
}
