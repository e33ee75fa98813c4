package io.chronik.tiers.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.tier.RemoteLog;
import io.chronik.tiers.copy.UploadStatus;
import io.chronik.tiers.read.RemoteReads.Problem;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartitionProblemsTest {
    private static final long NOW_MS = 10_000_000;

    @ParameterizedTest
    @CsvSource({"-1, , 0", "-1, denied, 0", "9999, denied, 0", "10000, denied, 1", "299999, , 0", "300000, , 1"})
    void anUploadIsLateSoonIfItFailsAndLaterIfItIsSlow(long dueForMs, @Nullable String failure, int expected) {
        var problems = new PartitionProblems(List.of(copy(0, dueForMs, failure)), List.of(), NOW_MS);

        assertThat(problems.findings()).hasSize(expected);
        assertThat(problems.byPartition()).hasSize(expected);
    }

    @Test
    void eachKindOfProblemIsOneFindingThatNamesItsWorstCase() {
        // Given
        List<UploadStatus> copies = List.of(copy(0, 20_000, "throttled"), copy(1, 90_000, "denied"), copy(2, 0, null));
        List<Problem> reads = List.of(
                new Problem(orders(1), "a", true, "a is gone"),
                new Problem(orders(1), "b", true, "b is gone"),
                new Problem(orders(1), "c", false, "timed out"));

        // When
        var problems = new PartitionProblems(copies, reads, NOW_MS);

        // Then
        assertThat(problems.findings())
                .satisfiesExactly(
                        late -> assertThat(late).contains("orders-1 and 1 other partition,", "1m30s. denied"),
                        damaged -> assertThat(damaged).endsWith("CORRUPT_MESSAGE from orders-1: b is gone"),
                        waiting -> assertThat(waiting).endsWith("orders-1: timed out"));
        assertThat(problems.byPartition()).containsEntry(orders(1), "b is gone");
    }

    private static TopicIdPartition orders(int partition) {
        return new TopicIdPartition(new Uuid(1, 1), partition, "orders");
    }

    private static UploadStatus copy(int partition, long dueForMs, @Nullable String failure) {
        long dueSinceMs = dueForMs < 0 ? -1 : NOW_MS - dueForMs;
        return new UploadStatus(
                orders(partition), 0, RemoteLog.Mode.TIERED, 0, -1, 1, -1, dueSinceMs, Optional.ofNullable(failure));
    }
}
