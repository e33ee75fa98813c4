package io.chronik.groups.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.metrics.SeriesLimit;
import io.chronik.server.metrics.NodeMetrics;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GroupMetricsTest {
    private static String scrape(GroupMetrics.Offset... offsets) throws IOException {
        return scrape(SeriesLimit.OFFSETS.count(), offsets);
    }

    private static String scrape(int maxOffsets, GroupMetrics.Offset... offsets) throws IOException {
        GroupMetrics group = new GroupMetrics("g", 2, List.of(offsets), Map.of("joined", 3L));
        NodeMetrics metrics = new NodeMetrics(Optional::empty);
        metrics.register(families -> GroupMetrics.collect(List.of(group), families, maxOffsets));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        metrics.scrape().writeTo(out);
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void groupsHaveTheNamesOfKafkaExporter() throws IOException {
        String text = scrape(new GroupMetrics.Offset("a", 0, 90, 100, 7), new GroupMetrics.Offset("a", 1, 25, 20, 0));

        assertThat(text.lines())
                .contains(
                        "kafka_consumergroup_current_offset{consumergroup=\"g\",partition=\"0\",topic=\"a\"} 90.0",
                        "kafka_consumergroup_lag{consumergroup=\"g\",partition=\"0\",topic=\"a\"} 10.0",
                        "kafka_consumergroup_lag{consumergroup=\"g\",partition=\"1\",topic=\"a\"} 0.0",
                        "kafka_consumergroup_lag_sum{consumergroup=\"g\",topic=\"a\"} 10.0",
                        "kafka_consumergroup_members{consumergroup=\"g\"} 2.0",
                        "chronik_consumergroup_events_total{consumergroup=\"g\",event=\"joined\"} 3.0");
    }

    @Test
    void aLagSumThatLacksPartitionsIsNotReported() throws IOException {
        String text = scrape(new GroupMetrics.Offset("a", 0, 90, 100, 7), new GroupMetrics.Offset("a", 1, 25, -1, -1));

        assertThat(text)
                .contains("kafka_consumergroup_current_offset_sum{consumergroup=\"g\",topic=\"a\"} 115.0")
                .doesNotContain("kafka_consumergroup_lag_sum");
    }

    @Test
    void offsetsBeyondTheLimitAreCountedAndStayInTheSums() throws IOException {
        String text =
                scrape(1, new GroupMetrics.Offset("a", 0, 90, 100, 7), new GroupMetrics.Offset("a", 1, 5, 20, -1));

        assertThat(text)
                .contains(
                        "kafka_consumergroup_lag_sum{consumergroup=\"g\",topic=\"a\"} 25.0",
                        "chronik_metrics_omitted{kind=\"offsets\"} 1.0",
                        "chronik_metrics_omitted{kind=\"lag_seconds\"} 1.0")
                .doesNotContain("partition=\"1\"");
    }

    @Test
    void aGigabyteHasRoomForFiveThousandGroupsWithTwentyOffsets() {
        assertThat(SeriesLimit.OFFSETS.countFor(1_000_000_000)).isGreaterThan(5_000 * 20);
    }
}
