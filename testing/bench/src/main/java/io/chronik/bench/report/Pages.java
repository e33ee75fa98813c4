package io.chronik.bench.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The pages with tables in a checkout, and the results they are generated from.
public record Pages(Path checkout) {
    /// One file of results.
    private record Saved(Path file, Results results) {}

    /// By page, its text with the tables of today's results.
    public Map<Path, String> rendered() throws IOException {
        Tables tables = Tables.of(saved());
        Map<Path, String> pages = new LinkedHashMap<>();
        Path readme = checkout.resolve("README.md");
        pages.put(
                readme,
                new Sections(Files.readString(readme))
                        .with("headline", tables.headline)
                        .text());
        Path results = checkout.resolve("testing/bench/RESULTS.md");
        pages.put(
                results,
                new Sections(Files.readString(results))
                        .with("targets", tables.targets)
                        .with("limits", tables.limits)
                        .text());
        return pages;
    }

    public void rewrite() throws IOException {
        for (Map.Entry<Path, String> page : rendered().entrySet()) Files.writeString(page.getKey(), page.getValue());
    }

    /// Deletes the results without which all tables are the same, the oldest first; returns them.
    public List<Path> prune() throws IOException {
        List<Saved> kept = saved();
        Tables tables = Tables.of(kept);
        List<Path> deleted = new ArrayList<>();
        for (Saved each : kept.reversed()) {
            List<Saved> others =
                    kept.stream().filter(other -> !other.file.equals(each.file)).toList();
            if (!Tables.of(others).equals(tables)) continue;
            Files.delete(each.file);
            deleted.add(each.file);
            kept = others;
        }
        return deleted;
    }

    /// The newest first.
    private List<Saved> saved() throws IOException {
        try (Stream<Path> files = Files.list(checkout.resolve("testing/bench/results"))) {
            return files.filter(file -> file.toString().endsWith(".json"))
                    .sorted(Comparator.comparing(Path::getFileName).reversed())
                    .map(file -> new Saved(file, Results.read(file)))
                    .toList();
        }
    }

    private record Tables(String headline, String targets, String limits) {
        static Tables of(List<Saved> saved) {
            List<Results> newestFirst =
                    MergedRuns.joined(saved.stream().map(Saved::results).toList());
            return new Tables(
                    new HeadlineTable(newestFirst).render(),
                    new Table(newestFirst).render(),
                    new LimitsTable(newestFirst).render());
        }
    }
}
