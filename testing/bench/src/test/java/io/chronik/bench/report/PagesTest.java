package io.chronik.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PagesTest {
    @TempDir
    private Path directory;

    private Path page() {
        return directory.resolve("testing/bench/RESULTS.md");
    }

    private void createPages() throws IOException {
        Files.createDirectories(directory.resolve("testing/bench"));
        Files.writeString(directory.resolve("README.md"), "a\n" + section("headline"));
        Files.writeString(page(), section("origin") + section("chart") + section("targets"));
    }

    private static String section(String name) {
        return "<!-- " + name + " -->\n<!-- end of " + name + " -->\n";
    }

    private void save(String commit, String caseName, double chronik) {
        Results results = new Results(Map.of("commit", commit));
        Measured run = Measured.of(Metric.RECORDS_PER_SECOND, 10_000).with(Metric.MIB_PER_SECOND, 100);
        results.add(
                caseName, "chronik", run.with(Metric.MIB_PER_SECOND, chronik).with(Metric.P99_MS, 4));
        results.add(caseName, "kafka", run);
        new Pages(directory).save(results, caseName);
    }

    @Test
    void thePagesAndTheChartOfThisRepositoryShowItsResults() throws IOException {
        // Not so: ./chronik bench table
        for (Map.Entry<Path, String> page :
                new Pages(Path.of("../..")).rendered().entrySet())
            assertThat(Files.readString(page.getKey())).isEqualTo(page.getValue());
    }

    @Test
    void savingRewritesAllPages() throws IOException {
        createPages();

        save("abc", "app-cluster-full-16p", 110);
        save("abc", "volume-10k-16p", 10);

        assertThat(directory.resolve("README.md")).content().startsWith("a\n").contains("full speed: MiB/s | 110 |");
        assertThat(page()).content().contains("Measured at abc", "MiB/s consumed | 110 |", "p99: 4.00 ms at 10,000/s");
        assertThat(page().resolveSibling("latency.svg")).content().containsOnlyOnce("<circle");
    }

    @Test
    void aRepeatedCaseReplacesOnlyItsOwnRuns() throws IOException {
        createPages();
        save("abc", "app-full-16p", 110);
        save("abc", "volume-full-1p", 120);

        save("abc", "app-full-16p", 130);

        assertThat(page()).content().contains("| 120 |", "| 130 |", "`app-full-16p`: 1 |");
    }

    @Test
    void anotherCommitReplacesAllResults() throws IOException {
        createPages();
        save("abc", "app-full-16p", 110);

        save("def", "volume-full-1p", 120);

        assertThat(page()).content().contains("Measured at def", "| 120 |").doesNotContain("app-full-16p");
    }
}
