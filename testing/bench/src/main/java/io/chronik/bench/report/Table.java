package io.chronik.bench.report;

import static io.chronik.bench.report.Numbers.number;

import io.chronik.bench.cases.Cases;
import io.chronik.bench.load.Metric;
import io.chronik.bench.report.TargetRow.Against;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Renders the targets and their results as Markdown. Rows without a result are left out.
public final class Table {
    private final Results results;

    public Table(Results results) {
        this.results = results;
    }

    /// A row omits the load and the source if it shares them with the row above.
    public String render() {
        StringBuilder out = new StringBuilder();
        out.append("| what | Chronik | compared with | result (range) | target | stretch | | case: runs |\n");
        out.append("|---|---|---|---|---|---|---|---|\n");
        String titleAbove = "";
        String sourceAbove = "";
        for (TargetRow bar : TargetRows.all()) {
            Optional<Seen> seen = seen(bar);
            if (seen.isEmpty()) continue;
            String source = "`" + bar.caseName() + "`: " + results.runs(bar.caseName(), bar.metric());
            List<String> cells = new ArrayList<>(List.of(abbreviated(bar.title(), titleAbove)));
            cells.addAll(figures(bar, seen.get()));
            cells.add(source.equals(sourceAbove) ? "" : source);
            for (String cell : cells) out.append(cell.isEmpty() ? "| " : "| " + cell + " ");
            out.append("|\n");
            titleAbove = bar.title();
            sourceAbove = source;
        }
        return out.toString();
    }

    /// A title is `load: figure`, or has no colon.
    private static String abbreviated(String title, String titleAbove) {
        String load = title.substring(0, title.indexOf(':') + 1);
        return !load.isEmpty() && titleAbove.startsWith(load) ? "…" + title.substring(load.length()) : title;
    }

    /// `own` is Chronik's median, `other` that of what it is compared with, `value` what the goal is for.
    private record Seen(Statistics own, String other, Statistics value) {}

    private static List<String> figures(TargetRow bar, Seen seen) {
        Statistics value = seen.value;
        double picked = value.get(bar.pick());
        String range =
                value.least() == value.most() ? "" : " (" + number(value.least()) + "–" + number(value.most()) + ")";
        Goal goal = bar.goal();
        return List.of(
                number(seen.own.get(bar.pick())),
                seen.other,
                "**" + number(picked) + "**" + range,
                goal.barCell(),
                goal.stretchCell(),
                goal.verdict(picked));
    }

    private Optional<Seen> seen(TargetRow bar) {
        List<Double> own = results.values(bar.caseName(), Cases.CHRONIK, bar.metric());

        return switch (bar.against()) {
            case Against.Nothing() -> {
                String kafka = Statistics.of(results.values(bar.caseName(), Cases.KAFKA, bar.metric()))
                        .map(other -> "kafka: " + number(other.get(bar.pick())))
                        .orElse("");
                yield seen(own, kafka, own);
            }
            case Against.Broker(String broker) -> {
                List<Double> others = results.values(bar.caseName(), broker, bar.metric());
                yield seen(own, named(broker, others), Statistics.ratios(own, others));
            }
            case Against.OtherCase(String name) -> {
                List<Double> others = results.values(name, Cases.CHRONIK, bar.metric());
                yield seen(own, named(name, others), Statistics.ratios(own, others));
            }
            case Against.WritesAboveKafka() -> {
                List<Double> others = results.values(bar.caseName(), Cases.KAFKA, bar.metric());
                // Only runs on a volume have a figure of their own.
                double writeMs = Statistics.of(results.values(bar.caseName(), Cases.CHRONIK, Metric.SYNCED_WRITE_MS))
                        .map(Statistics::median)
                        .orElse(results.fact(Metric.SYNCED_WRITE_MS));
                List<Double> writes = times(Statistics.differences(own, others), 1 / writeMs);
                yield seen(own, named(Cases.KAFKA, others) + ", a write: " + number(writeMs), writes);
            }
            case Against.OwnFigure(String label, String metric) -> {
                List<Double> others = results.values(bar.caseName(), Cases.CHRONIK, metric);
                yield seen(own, named(label, others), Statistics.ratios(own, others));
            }
            case Against.Limit(String label, double limit) ->
                seen(own, label + ": " + number(limit), times(own, 1 / limit));
        };
    }

    private static List<Double> times(List<Double> values, double factor) {
        return values.stream().map(value -> value * factor).toList();
    }

    private static String named(String what, List<Double> values) {
        return Statistics.of(values)
                .map(other -> what + ": " + number(other.median()))
                .orElse(what);
    }

    private static Optional<Seen> seen(List<Double> own, String other, List<Double> values) {
        return Statistics.of(own).flatMap(mine -> Statistics.of(values).map(value -> new Seen(mine, other, value)));
    }
}
