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
    void comparesMediansAndNotPairs() {
        add(results, "app-full-16p", "chronik", Metric.MIB_PER_SECOND, 100, 300, 400);
        add(results, "app-full-16p", "kafka", Metric.MIB_PER_SECOND, 100, 100, 200);

        assertThat(rows(new HeadlineTable(results).renderMeasured()))
                .containsExactly("| full speed, 16 partitions: MiB/s | 300 | 100 | **3.00** | more |");
    }

    @Test
    void aRatioIsThatOfThePrintedFigures() {
        add(results, "start-stop", "chronik", "startSeconds", 0.444);
        add(results, "start-stop", "kafka", "startSeconds", 0.106);

        assertThat(rows(new HeadlineTable(results).renderMeasured()))
                .singleElement()
                .asString()
                .endsWith("| 0.44 | 0.11 | **4.00** | less |");
    }

    @Test
    void comparesMediansWhereThereAreNoPairs() {
        add(results, "failover-kill-leader", "chronik", Metric.UNAVAILABLE_MS, 100, 200, 900);
        add(results, "failover-kill-leader", "kafka", Metric.UNAVAILABLE_MS, 1000);

        assertThat(rows(new HeadlineTable(results).renderMeasured()))
                .singleElement()
                .asString()
                .endsWith("| 200 | 1,000 | **0.20** | less |");
    }

    @Test
    void leavesOutARowThatLacksABroker() {
        add(results, "app-full-16p", "chronik", Metric.MIB_PER_SECOND, 100);

        assertThat(rows(new HeadlineTable(results).render())).isEmpty();
    }

    @Test
    void oneNodeShowsAllButClusters() {
        assertThat(HeadlineTable.casesOfOneNode())
                .extracting(Case::name)
                .contains("app-full-16p", "start-stop")
                .noneMatch(name ->
                        name.contains("cluster-") || name.startsWith("volume-") || name.startsWith("failover-"));
        assertThat(HeadlineTable.casesOfOneNode())
                .allSatisfy(each -> assertThat(each.brokers()).contains("chronik", "kafka"));
    }
}
