package io.chronik.it.history;

import io.chronik.it.node.Soak;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/// Takes the rows of [EventTableTest] through several events. That test replays a sequence that has failed.
@Tag("cluster")
@Tag("nightly")
@Isolated("it keeps two cores busy")
class EventSequencesTest {
    private static final int SEQUENCE_LENGTH = 3;
    private static final int SEQUENCES_PER_SITE = 12;

    @Test
    void everyFollowerAgreesWithTheLogAfterRandomSequencesOfEvents() {
        // Given
        long seed = Long.getLong("it.seed", System.currentTimeMillis());
        System.out.println("cluster: sequences of events, seed " + seed);
        Random random = new Random(seed);
        Table table = new Table();

        // When
        for (int site = 0; site < Soak.length(1, 8); site++) {
            try (Trial trial = new Trial(table, Site::new)) {
                trial.run(randomSequences(random));
            }
        }

        // Then
        table.assertPassed();
    }

    /// One step in three is an event for the whole cluster.
    private static List<List<Row.Case>> randomSequences(Random random) {
        List<Event> wide = Event.ofThisBuild().stream()
                .filter(event -> event.outage.isClusterWide())
                .toList();
        List<Event> narrow = Event.ofThisBuild().stream()
                .filter(event -> !wide.contains(event))
                .toList();
        List<List<Event>> choices = Stream.generate(() -> random.nextInt(3) == 0 ? List.of(any(wide, random)) : narrow)
                .limit(SEQUENCE_LENGTH)
                .toList();
        return Stream.generate(() -> choices.stream()
                        .map(choice -> new Row.Case(any(choice, random), random.nextBoolean()))
                        .toList())
                .filter(EventSequencesTest::isPossible)
                .limit(SEQUENCES_PER_SITE)
                .distinct()
                .toList();
    }

    private static Event any(List<Event> events, Random random) {
        return events.get(random.nextInt(events.size()));
    }

    private static boolean isPossible(List<Row.Case> sequence) {
        return sequence.stream().noneMatch(each -> each.event().compacts())
                || sequence.stream().noneMatch(each -> each.event() == Event.TIERING_OFF_AND_ON);
    }
}
