package io.chronik.bench.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The pages with tables in `directory`, README.md and RESULTS.md, and the results they are generated from.
public record Pages(Path directory) {
    /// One file of results.
    private record Saved(Path file, Results results) {}

    /// By page, its text with the tables of today's results.
    public Map<Path, String> rendered() throws IOException {
        Tables tables = Tables.of(saved());
        Path readme = directory.resolve("README.md");
        Path results = directory.resolve("RESULTS.md");
        return Map.of(
                readme,
                new Sections(Files.readString(readme))
                        .with("headline", tables.headline)
                        .text(),
                results,
                new Sections(Files.readString(results))
                        .with("promises", tables.promises)
                        .with("limits", tables.limits)
                        .with("figures", tables.figures)
                        .text());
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
        try (Stream<Path> files = Files.list(directory.resolve("results"))) {
            return files.filter(file -> file.toString().endsWith(".json"))
                    .sorted(Comparator.comparing(Path::getFileName).reversed())
                    .map(file -> new Saved(file, Results.read(file)))
                    .toList();
        }
    }

    private record Tables(String headline, String promises, String limits, String figures) {
        static Tables of(List<Saved> saved) {
            List<Results> newestFirst =
                    MergedRuns.joined(saved.stream().map(Saved::results).toList());
            return new Tables(
                    new HeadlineTable(newestFirst).render(),
                    new Table(newestFirst).render(),
                    new LimitsTable(newestFirst).render(),
                    new FiguresTable(newestFirst).render());
        }
    }
}
