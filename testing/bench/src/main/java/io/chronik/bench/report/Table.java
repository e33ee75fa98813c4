package io.chronik.bench.report;

import static io.chronik.bench.report.Numbers.number;

import io.chronik.bench.cases.Cases;
import io.chronik.bench.probe.DiskProbe;
import io.chronik.bench.probe.Limit;
import io.chronik.bench.report.TargetRow.Against;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Renders the targets and their results as Markdown. Each case uses its newest results.
public final class Table {
    static final String FSYNC_MS = "fsyncMs";

    private final List<Results> newestFirst;

    public Table(List<Results> newestFirst) {
        this.newestFirst = List.copyOf(newestFirst);
    }

    public String render() {
        return render(TargetRows.all());
    }

    /// Only the rows that were measured.
    public String renderMeasured() {
        return render(
                TargetRows.all().stream().filter(bar -> seen(bar).isPresent()).toList());
    }

    /// A row omits the load and the source if it shares them with the row above.
    private String render(List<TargetRow> bars) {
        StringBuilder out = new StringBuilder();
        out.append("| what | Chronik | compared with | result (range) | target | stretch | | case: runs, commit |\n");
        out.append("|---|---|---|---|---|---|---|---|\n");
        String titleAbove = "";
        String sourceAbove = "";
        for (TargetRow bar : bars) {
            Optional<Seen> seen = seen(bar);
            String source = "`" + bar.caseName() + "`"
                    + seen.map(each -> ": " + each.provenance).orElse("");
            List<String> cells = new ArrayList<>(List.of(abbreviated(bar.title(), titleAbove)));
            cells.addAll(figures(bar));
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

    /// Titles of the bars that were measured and not reached.
    public List<String> missed() {
        List<String> missed = new ArrayList<>();
        for (TargetRow bar : TargetRows.all()) {
            seen(bar)
                    .filter(seen -> bar.goal().isMissed(seen.value.get(bar.pick())))
                    .ifPresent(seen -> missed.add(bar.title()));
        }
        return missed;
    }

    /// `own` is Chronik's median, `other` that of what it is compared with, `value` what the goal is for.
    private record Seen(Statistics own, String other, Statistics value, String provenance) {}

    private List<String> figures(TargetRow bar) {
        Optional<Seen> seen = seen(bar);
        Goal goal = bar.goal();
        List<String> cells = new ArrayList<>();
        if (seen.isPresent()) {
            Statistics value = seen.get().value;
            cells.add(number(seen.get().own.get(bar.pick())));
            cells.add(seen.get().other);
            double picked = value.get(bar.pick());
            String range = " (" + number(value.least()) + "–" + number(value.most()) + ")";
            cells.add("**" + number(picked) + "**" + (value.least() == value.most() ? "" : range));
            cells.addAll(List.of(goal.barCell(), goal.stretchCell(), goal.verdict(picked)));
        } else {
            cells.addAll(List.of("", "", "", goal.barCell(), goal.stretchCell(), "**not measured**"));
        }
        return cells;
    }

    private Optional<Seen> seen(TargetRow bar) {
        return newestFirst.stream()
                .map(results -> seen(bar, results))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<Seen> seen(TargetRow bar, Results results) {
        List<Double> own = results.values(bar.caseName(), Cases.CHRONIK, bar.metric());
        String provenance = results.provenance(bar.caseName(), bar.metric());
        return switch (bar.against()) {
            case Against.Nothing() -> {
                String kafka = Statistics.of(results.values(bar.caseName(), Cases.KAFKA, bar.metric()))
                        .map(other -> "kafka: " + number(other.get(bar.pick())))
                        .orElse("");
                yield seen(provenance, own, kafka, own);
            }
            case Against.Broker(String broker) -> {
                List<Double> others = results.values(bar.caseName(), broker, bar.metric());
                yield seen(provenance, own, named(broker, others), Statistics.ratios(own, others));
            }
            case Against.OtherCase(String name) -> {
                List<Double> others = results.values(name, Cases.CHRONIK, bar.metric());
                yield seen(provenance, own, named(name, others), Statistics.ratios(own, others));
            }
            case Against.FsyncsMore(String broker) -> {
                List<Double> others = results.values(bar.caseName(), broker, bar.metric());
                double fsyncMs = results.fact(FSYNC_MS);
                List<Double> fsyncs = times(Statistics.differences(own, others), 1 / fsyncMs);
                yield seen(provenance, own, named(broker, others) + ", fsync " + number(fsyncMs) + " ms", fsyncs);
            }
            case Against.Fsyncs() -> {
                double fsyncMs = results.fact(FSYNC_MS);
                yield seen(provenance, own, "fsync: " + number(fsyncMs) + " ms", times(own, 1 / fsyncMs));
            }
            case Against.SyncedWrites(int kib) -> {
                double disk = results.limits()
                        .getOrDefault(DiskProbe.overwrite(kib) + "." + Limit.MIB_PER_SECOND, Double.NaN);
                yield seen(provenance, own, "the disk: " + number(disk), times(own, 1 / disk));
            }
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

    private static Optional<Seen> seen(String provenance, List<Double> own, String other, List<Double> values) {
        return Statistics.of(own)
                .flatMap(mine -> Statistics.of(values).map(value -> new Seen(mine, other, value, provenance)));
    }
}
