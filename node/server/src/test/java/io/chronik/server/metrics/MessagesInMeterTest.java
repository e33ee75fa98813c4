package io.chronik.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.metrics.MetricFamilies;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class MessagesInMeterTest {
    private final MessagesInMeter led = new MessagesInMeter(topic -> !topic.startsWith("deleted"));
    private final TopicIdPartition a0 = new TopicIdPartition(Uuid.randomUuid(), 0, "a");
    private final TopicIdPartition b0 = new TopicIdPartition(Uuid.randomUuid(), 0, "b");
    private final AtomicLong endOfA = new AtomicLong(1000);
    private final AtomicLong endOfB = new AtomicLong();

    private Map<String, Long> messages() {
        return messages(_ -> true);
    }

    /// By topic; the sum under the empty name.
    private Map<String, Long> messages(Predicate<String> here) {
        MetricFamilies families = new MetricFamilies();
        led.collect(families, here);
        MetricSnapshots collected = families.build();
        return ((CounterSnapshot) collected.get(0))
                .getDataPoints().stream()
                        .collect(Collectors.toMap(
                                point -> point.getLabels().isEmpty()
                                        ? ""
                                        : point.getLabels().get("topic"),
                                point -> (long) point.getValue()));
    }

    @Test
    void whatWasThereAtTheElectionIsNotCounted() {
        led.onLeading(a0, 1000, endOfA::get);
        assertThat(messages()).isEqualTo(Map.of("", 0L, "a", 0L));
        endOfA.set(1005);
        assertThat(messages()).isEqualTo(Map.of("", 5L, "a", 5L));
    }

    @Test
    void withoutAScrapeDeletedTopicsAreForgottenAndTheOthersKeepTheirCounts() {
        // When
        for (int i = 0; i < 5_000; i++) {
            var partition = new TopicIdPartition(a0.topicId(), 0, i % 4 == 0 ? "kept" + i : "deleted" + i);
            led.onLeading(partition, 0, () -> 1);
            led.onNotLeading(partition);
        }

        // Then
        assertThat(messages()).hasSizeLessThan(2_500).containsEntry("", 5_000L);
        assertThat(messages(topic -> topic.startsWith("kept"))).hasSize(1 + 1_250);
    }

    @Test
    void theSumStaysWhenATopicGoes() {
        // Given
        led.onLeading(a0, 1000, endOfA::get);
        led.onLeading(b0, 0, endOfB::get);
        endOfA.set(1005);
        endOfB.set(2);
        // When
        led.onNotLeading(a0);
        // Then
        assertThat(messages(Set.of("b")::contains)).isEqualTo(Map.of("", 7L, "b", 2L));
    }

    @Test
    void theCountGoesOnWhenLeadershipComesBack() {
        // Given
        led.onLeading(a0, 1000, endOfA::get);
        endOfA.set(1005);
        led.onNotLeading(a0);
        assertThat(messages()).isEqualTo(Map.of("", 5L, "a", 5L));
        // When others led meanwhile
        endOfA.set(1100);
        led.onLeading(a0, 1100, endOfA::get);
        endOfA.set(1101);
        // Then
        assertThat(messages()).isEqualTo(Map.of("", 6L, "a", 6L));
    }

    @Test
    void aNewEpochOfTheSameLeaderChangesNothing() {
        led.onLeading(a0, 1000, endOfA::get);
        endOfA.set(1005);
        led.onLeading(a0, 1005, endOfA::get);
        assertThat(messages()).containsEntry("a", 5L);
    }

    @Test
    void whatTheFormerLeaderHadNotCommittedDoesNotCountBackwards() {
        endOfA.set(990);
        led.onLeading(a0, 1000, endOfA::get);
        assertThat(messages()).containsEntry("", 0L);
    }
}
