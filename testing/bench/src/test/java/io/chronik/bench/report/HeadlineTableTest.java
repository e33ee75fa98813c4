package io.chronik.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.bench.cases.Case;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HeadlineTableTest {
    private final Results results = new Results(Map.of("commit", "abc1234"));

    private void add(Results to, String caseName, String broker, String metric, double... values) {
        for (double value : values) to.add(caseName, broker, Measured.of(metric, value));
    }

    private static List<String> rows(String table) {
        return table.lines().skip(2).toList();
    }

    @Test
    void comparesPairByPair() {
        add(results, "app-full-16p", "chronik", Metric.MIB_PER_SECOND, 100, 300, 400);
        add(results, "app-full-16p", "kafka", Metric.MIB_PER_SECOND, 100, 100, 200);

        assertThat(rows(new HeadlineTable(List.of(results)).renderMeasured()))
                .containsExactly(
                        "| full speed, 16 partitions: MiB/s | 300 | 100 | **2.00** (1.00–3.00) | more | 3, abc1234 |");
    }

    @Test
    void comparesMediansWhereThereAreNoPairs() {
        add(results, "failover-kill-leader", "chronik", Metric.UNAVAILABLE_MS, 100, 200, 900);
        add(results, "failover-kill-leader", "kafka", Metric.UNAVAILABLE_MS, 1000);

        assertThat(rows(new HeadlineTable(List.of(results)).renderMeasured()))
                .singleElement()
                .asString()
                .endsWith("| 200 | 1,000 | **0.20** | less | 3, abc1234 |");
    }

    @Test
    void aShortenedRunIsMarked() {
        Measured run =
                Measured.of(Metric.CPU_PER_GIB, 20).with(Metric.SECONDS, 15.02).with(Metric.SHARE_OF_FULL_RUN, 0.25);
        results.add("app-10k-16p", "chronik", run);
        results.add("app-10k-16p", "kafka", run);

        assertThat(new HeadlineTable(List.of(results)).renderMeasured()).contains("| 1 × 15 s, shortened, abc1234 |");
        assertThat(new Table(List.of(results)).renderMeasured())
                .contains("`app-10k-16p`: 1 × 15 s, shortened, abc1234");
    }

    @Test
    void takesTheNewestThatHasBoth() {
        Results newer = new Results(Map.of("commit", "fff"));
        add(newer, "app-full-16p", "chronik", Metric.MIB_PER_SECOND, 500);
        add(results, "app-full-16p", "chronik", Metric.MIB_PER_SECOND, 100);
        add(results, "app-full-16p", "kafka", Metric.MIB_PER_SECOND, 100);

        assertThat(new HeadlineTable(List.of(newer, results)).render())
                .contains("abc1234")
                .doesNotContain("fff");
    }

    @Test
    void saysWhatWasNeverMeasured() {
        assertThat(rows(new HeadlineTable(List.of(results)).render()))
                .isNotEmpty()
                .allMatch(row -> row.contains("**not measured**"))
                .allMatch(row -> row.chars().filter(each -> each == '|').count() == 7);
    }

    @Test
    void oneNodeShowsAllButClusters() {
        assertThat(HeadlineTable.casesOfOneNode())
                .extracting(Case::name)
                .contains("app-full-16p", "start-stop")
                .noneMatch(name ->
                        name.contains("cluster-") || name.equals("app-catch-up") || name.startsWith("failover-"));
        assertThat(HeadlineTable.casesOfOneNode())
                .allSatisfy(each -> assertThat(each.brokers()).contains("chronik", "kafka"));
    }
}
