package io.chronik.console.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.server.usage.NodeUsage;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class LeaderReportsTest {
    private static final TopicImage TOPIC = new TopicImage("t", new Uuid(1, 2), List.of(ledBy(1), ledBy(2)));
    private final Rates rates = new Rates();

    private static PartitionImage ledBy(int node) {
        return new PartitionImage(List.of(1, 2), List.of(1, 2), node, 0, 0);
    }

    private static NodeUsage report(int partition, long end, int generation) {
        return new NodeUsage(0, List.of(new NodeUsage.Led(TOPIC.id(), partition, 0, end, 10 * end, generation)));
    }

    private LogUsage read(int second, long end, int generation) {
        var both = Map.of(1, report(0, end, generation), 2, report(1, end, 0));
        return new LeaderReports(both, 1_000L * second, rates, true).ofTopic(TOPIC);
    }

    @Test
    void aRateNeedsTwoReadingsAndAddsUpAllLeaders() {
        assertThat(read(0, 100, 0)).isEqualTo(new LogUsage(200L, 2_000L, null, null));
        assertThat(read(5, 150, 0)).isEqualTo(new LogUsage(300L, 3_000L, 20.0, 200.0));
    }

    @Test
    void aBurstLeavesTheRateAfterHalfAMinute() {
        read(0, 0, 0);
        for (int second = 5; second < 30; second += 5)
            assertThat(read(second, 100, 0).recordsIn()).isPositive();

        assertThat(read(30, 100, 0).recordsIn()).isZero();
    }

    @Test
    void aRateIsUnknownAfterRetentionATruncationOrALongPause() {
        read(0, 100, 0);

        assertThat(read(5, 150, 1)).isEqualTo(new LogUsage(300L, 3_000L, 20.0, null));
        assertThat(read(10, 50, 1).recordsIn()).isNull();
        assertThat(read(100, 500, 1).recordsIn()).isNull();
    }

    @Test
    void aSumIsUnknownWithoutTheReportOfACurrentLeader() {
        var reports = new LeaderReports(Map.of(1, report(0, 7, 0), 3, report(1, 7, 0)), 0, rates, true);

        assertThat(reports.ofTopic(TOPIC)).isEqualTo(LogUsage.UNKNOWN);
        assertThat(reports.ofPartitions(TOPIC)).containsExactly(new LogUsage(7L, 70L, null, null), LogUsage.UNKNOWN);
    }
}
