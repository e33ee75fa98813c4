package io.chronik.bench.report;

import static io.chronik.bench.report.Numbers.number;

import io.chronik.bench.cases.Case;
import io.chronik.bench.cases.Cases;
import io.chronik.bench.load.Metric;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Renders the Markdown table of the most important figures, from the newest results that have both Chronik and
/// Kafka.
public final class HeadlineTable {
    private static final String MORE = "more";
    private static final String LESS = "less";
    static final List<Row> ROWS = List.of(
            row("produce, batches of 64 KiB: MiB/s", "produce-1024b-64kib-12p", Metric.MIB_PER_SECOND, MORE),
            row("its broker CPU, s per GiB", "produce-1024b-64kib-12p", Metric.CPU_PER_GIB, LESS),
            row("produce, batches of 16 KiB: MiB/s", "produce-1024b-16kib-12p", Metric.MIB_PER_SECOND, MORE),
            row("its broker CPU, s per GiB", "produce-1024b-16kib-12p", Metric.CPU_PER_GIB, LESS),
            row("64 producers that wait for each ack: acks/s", "sync-64-on-1", Metric.RECORDS_PER_SECOND, MORE),
            row("time to the ack at 1,000 records/s: p99 ms", "latency-1000-per-second", Metric.P99_MS, LESS),
            row("consume, warm: MiB/s", "consume-2gib", Metric.MIB_PER_SECOND, MORE),
            row("its broker CPU, s per GiB", "consume-2gib", Metric.CPU_PER_GIB, LESS),
            row("three nodes, produce for 48 s: MiB/s", Cases.CLUSTER_SUSTAINED, Metric.MIB_PER_SECOND, MORE),
            row(
                    "three nodes, kill -9 of a leader: ms without an ack",
                    "failover-kill-leader",
                    Metric.UNAVAILABLE_MS,
                    LESS),
            row("start to the first response: s", "start-stop", "startSeconds", LESS));

    private final List<Results> newestFirst;

    public HeadlineTable(List<Results> newestFirst) {
        this.newestFirst = List.copyOf(newestFirst);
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
                    case Case.Load load -> load.nodes() == 1;
                    case Case.Lifecycle _ -> true;
                    case Case.Series _ -> false;
                })
                .toList();
    }

    public String render() {
        return render(ROWS);
    }

    /// Only the rows that were measured.
    public String renderMeasured() {
        return render(ROWS.stream().filter(row -> cells(row).isPresent()).toList());
    }

    private String render(List<Row> rows) {
        StringBuilder out =
                new StringBuilder("| | Chronik, on disk | Kafka, in the page cache | Chronik / Kafka (range) |"
                        + " better | commit |\n|---|---|---|---|---|---|\n");
        for (Row row : rows) {
            out.append("| ").append(row.title).append(" | ");
            out.append(cells(row).orElse("| | **not measured** | | ")).append("|\n");
        }
        return out.toString();
    }

    private Optional<String> cells(Row row) {
        return newestFirst.stream()
                .map(results -> cells(row, results))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<String> cells(Row row, Results results) {
        List<Double> own = results.values(row.caseName, Cases.CHRONIK, row.metric);
        List<Double> others = results.values(row.caseName, Cases.KAFKA, row.metric);
        return Statistics.of(own)
                .flatMap(chronik -> Statistics.of(others)
                        .flatMap(kafka -> ratio(own, others, chronik.median() / kafka.median())
                                .map(ratio -> String.join(
                                        " | ",
                                        number(chronik.median()),
                                        number(kafka.median()),
                                        ratio,
                                        row.better,
                                        results.facts().get("commit") + " "))));
    }

    /// Pair by pair; of the medians where one has run more often than the other.
    private static Optional<String> ratio(List<Double> own, List<Double> others, double ofMedians) {
        if (own.size() != others.size()) return Optional.of("**" + number(ofMedians) + "**");
        return Statistics.of(Statistics.ratios(own, others))
                .map(ratio -> "**" + number(ratio.median()) + "** (" + number(ratio.least()) + "–"
                        + number(ratio.most()) + ")");
    }
}
