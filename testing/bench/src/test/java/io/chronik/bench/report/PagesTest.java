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

    private Path saved(String name, String caseName, double chronik) {
        Results results = new Results(Map.of("commit", name));
        results.add(caseName, "chronik", Measured.of(Metric.MIB_PER_SECOND, chronik));
        results.add(caseName, "kafka", Measured.of(Metric.MIB_PER_SECOND, 100));
        Path file = directory.resolve("testing/bench/results").resolve(name + ".json");
        results.write(file);
        return file;
    }

    @Test
    void thePagesOfThisRepositoryHaveTheTablesOfItsResults() throws IOException {
        // Not so: ./chronik bench table
        for (Map.Entry<Path, String> page :
                new Pages(Path.of("../..")).rendered().entrySet())
            assertThat(Files.readString(page.getKey())).isEqualTo(page.getValue());
    }

    @Test
    void onlyResultsThatNoTableShowsAreDeleted() throws IOException {
        Path covered = saved("1", "consume-2gib", 110);
        Path another = saved("2", "produce-1024b-64kib-12p", 120);
        Path newest = saved("3", "consume-2gib", 130);
        Path ofNoCase = saved("4", "a-case-of-the-past", 140);

        assertThat(new Pages(directory).prune()).containsExactly(covered, ofNoCase);
        assertThat(directory.resolve("testing/bench/results")).isDirectoryNotContaining(file -> file.equals(covered));
        assertThat(another).exists();
        assertThat(newest).exists();
        assertThat(new Pages(directory).prune()).isEmpty();
    }

    @Test
    void allPagesAreRewritten() throws IOException {
        saved("1", "app-full-16p", 110);
        Path readme = directory.resolve("README.md");
        Files.writeString(readme, "a\n<!-- headline -->\n<!-- end of headline -->\n");
        Files.writeString(directory.resolve("testing/bench/RESULTS.md"), """
                <!-- targets -->
                <!-- end of targets -->
                <!-- limits -->
                <!-- end of limits -->
                """);

        new Pages(directory).rewrite();

        assertThat(readme).content().startsWith("a\n").contains("| full speed, 16 partitions: MiB/s | 110 |");
        assertThat(directory.resolve("testing/bench/RESULTS.md"))
                .content()
                .contains("| full speed, 16 partitions: MiB/s consumed | 110 |");
    }
}
