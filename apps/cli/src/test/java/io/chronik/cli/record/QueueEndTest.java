package io.chronik.cli.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.share.QueueCounts;
import io.chronik.admin.share.ShareGroupDetails.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class QueueEndTest {
    private final List<String> warnings = new ArrayList<>();
    private List<Row> rows = List.of();
    private long nowMs;
    private long logEndOffset = 10;
    private final QueueEnd end =
            new QueueEnd(Map.of(new TopicPartition("jobs", 0), 10L), () -> rows, () -> nowMs, warnings::add);

    @Test
    void aGroupThatIsNotReadyYetHasNotReachedTheEnd() {
        assertThat(endsAfterTwoEmptyPolls()).isFalse();
    }

    @Test
    void recordsThatAreNotDueDoNotKeepTheCommandRunning() {
        rows = row(2, 8, new QueueCounts(0, 0, 3, 5, 0, 0, 0), null);

        assertThat(end.isReached(true)).isFalse();
        assertThat(end.isReached(true)).isTrue();
    }

    @Test
    void aRecordThatWasOnItsWayStartsTheCheckAgain() {
        rows = row(2, 8, new QueueCounts(0, 8, 0, 0, 0, 0, 0), null);

        assertThat(List.of(end.isReached(true), end.isReached(false), end.isReached(true)))
                .containsOnly(false);
    }

    @Test
    void recordsThatKeepArrivingDoNotKeepTheCommandRunning() {
        logEndOffset = 60;
        rows = row(10, 50, new QueueCounts(50, 0, 0, 0, 0, 0, 0), null);
        nowMs += 1_000;

        assertThat(end.isReached(false)).isTrue();
    }

    @Test
    void redrivenRecordsKeepTheCommandRunning() {
        rows = row(10, 3, new QueueCounts(3, 0, 0, 0, 0, 0, 3), null);

        assertThat(endsAfterTwoEmptyPolls()).isFalse();
    }

    @Test
    void onKafkaTheLagDecides() {
        rows = row(9, 1, null, null);
        assertThat(endsAfterTwoEmptyPolls()).isFalse();

        rows = row(9, 0, null, null);
        assertThat(endsAfterTwoEmptyPolls()).isTrue();
    }

    @Test
    void aStallIsReportedOnce() {
        rows = row(2, 8, new QueueCounts(4, 0, 0, 0, 0, 4, 0), "the dead-letter topic is missing");

        assertThat(endsAfterTwoEmptyPolls()).isFalse();
        assertThat(warnings).containsExactly("jobs-0 is stalled: the dead-letter topic is missing");
    }

    @Test
    void aPartitionThatStaysUnavailableIsReportedOnce() {
        rows = List.of(
                new Row("jobs", 0, null, null, null, null, null, List.of(), null, "it has no leader", List.of()));
        assertThat(endsAfterTwoEmptyPolls()).isFalse();
        assertThat(warnings).isEmpty();

        nowMs += 5_000;

        assertThat(endsAfterTwoEmptyPolls()).isFalse();
        assertThat(warnings).containsExactly("waiting for jobs-0: it has no leader");
    }

    private boolean endsAfterTwoEmptyPolls() {
        boolean afterOne = end.isReached(true);
        return afterOne || end.isReached(true);
    }

    private List<Row> row(long startOffset, long lag, @Nullable QueueCounts records, @Nullable String stall) {
        return List.of(
                new Row("jobs", 0, startOffset, logEndOffset, lag, null, records, List.of(), stall, null, List.of()));
    }
}
