package io.chronik.groups.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.protocol.stats.StatsSample;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GroupTimelineTest {
    private static final GroupTimeline.Member A = new GroupTimeline.Member("a", "client", "host");

    private final GroupTimeline journal = new GroupTimeline();

    private List<String> events() {
        return journal.history().timeline().stream()
                .map(event -> event.event() + " " + event.reason())
                .toList();
    }

    @Test
    void whoIsGoneWithoutAWordHasExpired() {
        journal.onJoined(A, "first", 0);
        journal.onHeard(A, 3_000);
        journal.onSample(Set.of(), 48_000, 48_001);
        journal.onSample(Set.of(), 53_000, 53_001);

        assertThat(events())
                .containsExactly("joined first", "expired removed by the coordinator, 45 s after its last heartbeat");
    }

    @Test
    void whoComesOrGoesDuringALookHasNot() {
        journal.onJoined(A, "first", 5_001);
        journal.onSample(Set.of(), 5_000, 5_002);
        journal.onLeft(A, "closed", 10_001);
        journal.onSample(Set.of("a"), 10_000, 10_002);
        journal.onSample(Set.of(), 15_000, 15_002);

        assertThat(events()).containsExactly("joined first", "left closed");
    }

    @Test
    void itStaysSmallAndCountsAll() {
        for (int i = 0; i < 1_000; i++) {
            journal.onJoined(A, "x".repeat(30_000), i);
            journal.onLag(i, i);
        }
        journal.onFenced(A, "twice", 1_000);
        journal.onFenced(A, "twice", 1_001);

        assertThat(events()).hasSize(GroupTimeline.MAX_EVENTS).allMatch(event -> event.length() < 300);
        assertThat(journal.history().lags()).hasSize(StatsSample.STEPS);
        assertThat(journal.counts()).isEqualTo(Map.of("joined", 1L, "rejoined", 999L, "fenced", 1L));
    }
}
