package io.chronik.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TableTest {
    private final Results results = new Results(Map.of("commit", "abc1234", "syncedWriteMs", 0.5));

    private void add(String caseName, String broker, String metric, double... values) {
        for (double value : values) results.add(caseName, broker, Measured.of(metric, value));
    }

    private String line(String title) {
        return new Table(results)
                .render()
                .lines()
                .filter(line -> line.contains(title))
                .findFirst()
                .orElse("");
    }

    @Test
    void comparesPairByPair() {
        add("app-full-16p", "chronik", Metric.MIB_PER_SECOND, 100, 300, 50);
        add("app-full-16p", "kafka", Metric.MIB_PER_SECOND, 100, 100, 100);

        assertThat(line("full speed, 16 partitions: MiB/s"))
                .contains("**1.00** (0.50–3.00)")
                .contains("kafka: 100")
                .contains("reached")
                .contains("`app-full-16p`: 3 |");
    }

    @Test
    void saysWhatIsMissed() {
        add("app-full-16p", "chronik", Metric.MIB_PER_SECOND, 99);
        add("app-full-16p", "kafka", Metric.MIB_PER_SECOND, 100);

        assertThat(line("full speed, 16 partitions: MiB/s")).contains("**missed**");
    }

    @Test
    void aGoalMayBeForTheWorstRuns() {
        double[] gaps = new double[20];
        for (int i = 0; i < 20; i++) gaps[i] = 100 + i;
        gaps[18] = 900;
        gaps[19] = 1_200;
        add("failover-kill-leader", "chronik", Metric.UNAVAILABLE_MS, gaps);
        add("failover-kill-follower", "chronik", Metric.UNAVAILABLE_MS, gaps);
        add("failover-kill-leader", "kafka", Metric.UNAVAILABLE_MS, 9_000, 9_400);

        assertThat(line("kill -9 of the leader: ms without an ack, median"))
                .contains("**110** (100–1,200)")
                .contains("kafka: 9,200")
                .contains("reached");
        assertThat(line("| … ms without an ack, p95"))
                .contains("**900** (100–1,200)")
                .contains("kafka: 9,400")
                .contains("reached");
        assertThat(line("kill -9 of a follower: ms without an ack, most"))
                .contains("**1,200**")
                .contains("missed");
    }

    @Test
    void showsOnlyWhatWasMeasured() {
        add("idle", "chronik", Metric.THREADS, 30);

        assertThat(new Table(results).render().lines().skip(2))
                .singleElement()
                .asString()
                .contains("idle threads");
    }

    @Test
    void aFailedRunDropsItsPairOnly() {
        add("app-full-16p", "chronik", Metric.MIB_PER_SECOND, 100);
        results.add("app-full-16p", "chronik", Measured.NOTHING);
        add("app-full-16p", "chronik", Metric.MIB_PER_SECOND, 300);
        add("app-full-16p", "kafka", Metric.MIB_PER_SECOND, 100, 50, 150);

        assertThat(line("full speed, 16 partitions: MiB/s")).contains("**1.50** (1.00–2.00)");
    }

    @Test
    void countsInWritesOfTheVolume() {
        results.add("volume-10k-16p", "chronik", Measured.of(Metric.P50_MS, 4).with(Metric.SYNCED_WRITE_MS, 2));
        add("volume-10k-16p", "kafka", Metric.P50_MS, 1);

        assertThat(line("end-to-end p50")).contains("| 4.00 | kafka: 1.00, a write: 2.00 | **1.50** |", "missed");
    }

    @Test
    void comparesACatchUpWithItsOwnBaseline() {
        results.add(
                "volume-catch-up", "chronik", Measured.of(Metric.ACK_P99_MS, 10).with(Metric.QUIET_ACK_P99_MS, 5));

        assertThat(line("catches up")).contains("| 10.0 | without: 5.00 | **2.00** |", "reached");
    }

    @Test
    void comparesWithTheLimitAndSaysThatKafkaRanLessOften() {
        add("volume-few-iops-full-16p", "chronik", Metric.MIB_PER_SECOND, 50, 50);
        add("volume-few-iops-full-16p", "kafka", Metric.MIB_PER_SECOND, 75);

        assertThat(line("500 IOPS")).contains("| 50.0 | kafka: 75.0 |", ": 2, Kafka 1 |");
        assertThat(line("against its limit")).contains("| written twice: 62.5 | **0.80** |");
    }

    @Test
    void comparesTwoCases() {
        add("queue-8-on-1-stuck", "chronik", Metric.RECORDS_PER_SECOND, 40_000);
        add("queue-8-on-1", "chronik", Metric.RECORDS_PER_SECOND, 50_000);

        assertThat(line("one stuck record")).contains("**0.80**").contains("queue-8-on-1: 50,000");
    }

    @Test
    void survivesAFile(@TempDir Path directory) {
        add("idle", "chronik", Metric.THREADS, 30, 31);

        results.write(directory.resolve("r.json"));
        Results read = Results.read(directory.resolve("r.json"));

        assertThat(read.values("idle", "chronik", Metric.THREADS)).containsExactly(30.0, 31.0);
        assertThat(read.facts()).containsEntry("commit", "abc1234");
    }
}
