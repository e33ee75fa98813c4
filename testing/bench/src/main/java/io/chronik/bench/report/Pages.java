package io.chronik.bench.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

/// The generated tables and the chart of a checkout, and the one result file that they come from.
public record Pages(Path checkout) {
    private static final String CHART = "latency.svg";

    /// Adds one case of `measured` to the saved results, and rewrites the pages. Results of another commit are dropped.
    public void save(Results measured, String caseName) {
        Results saved = new Results(measured.facts());
        if (Files.exists(resultFile())) {
            Results earlier = Results.read(resultFile());
            if (Objects.equals(earlier.facts().get("commit"), measured.facts().get("commit"))) saved = earlier;
        }
        saved.takeCase(caseName, measured);
        saved.write(resultFile());
        try {
            rewrite();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void rewrite() throws IOException {
        for (Map.Entry<Path, String> page : rendered().entrySet()) Files.writeString(page.getKey(), page.getValue());
    }

    /// The text that each file should have.
    public Map<Path, String> rendered() throws IOException {
        Results results = Results.read(resultFile());
        LatencyChart chart = new LatencyChart(results);
        Path readme = checkout.resolve("README.md");
        Path page = resultFile().resolveSibling("RESULTS.md");
        return Map.of(
                readme,
                new Sections(Files.readString(readme))
                        .with("headline", new HeadlineTable(results).render() + "\n" + results.origin())
                        .text(),
                page,
                new Sections(Files.readString(page))
                        .with("origin", results.origin())
                        .with("chart", "![" + chart.description() + "](" + CHART + ")\n")
                        .with("targets", new Table(results).render())
                        .text(),
                page.resolveSibling(CHART),
                chart.svg());
    }

    private Path resultFile() {
        return checkout.resolve("testing/bench/results.json");
    }
}
