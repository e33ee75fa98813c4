package io.chronik.it.history;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.chronik.it.node.Soak;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/// Compares every follower with a `read_committed` scan after every event. `-Dit.rows` selects rows, as in
/// `RECOVERY,UNDELETE/down,RETENTION/up+RESTORE/down`.
@Tag("cluster")
@Isolated("it keeps two cores busy")
class EventTableTest {
    private static final int SEQUENCE_LENGTH = 3;
    private static final int SEQUENCES_PER_SITE = 12;

    @Test
    @Tag("nightly")
    void everyFollowerAgreesWithTheLogAfterEveryEvent() {
        // Given
        String all = Stream.of(Event.values()).map(Event::name).collect(joining(","));
        List<List<Row.Case>> rows = Stream.of(System.getProperty("it.rows", all).split(","))
                .flatMap(row -> row.contains("/") ? Stream.of(row) : Stream.of(row + "/up", row + "/down"))
                .map(row ->
                        Stream.of(row.split("\\+")).map(EventTableTest::caseOf).toList())
                .toList();
        Table table = new Table();

        // When
        try (Trial trial = new Trial(table)) {
            rows.stream()
                    .collect(groupingBy(EventTableTest::outages, LinkedHashMap::new, toList()))
                    .values()
                    .forEach(trial::run);
        }

        // Then
        assertPassed(table);
    }

    @Test
    @Tag("nightly")
    void everyFollowerAgreesWithTheLogAfterRandomSequencesOfEvents() {
        // Given
        assumeThat(System.getProperty("it.rows"))
                .as("rows of the table are selected")
                .isNull();
        long seed = Long.getLong("it.seed", System.currentTimeMillis());
        System.out.println("cluster: sequences of events, seed " + seed);
        Random random = new Random(seed);
        Table table = new Table();

        // When
        for (int site = 0; site < Soak.length(1, 8); site++) {
            try (Trial trial = new Trial(table)) {
                trial.run(randomSequences(random));
            }
        }

        // Then
        assertPassed(table);
    }

    private static void assertPassed(Table table) {
        System.out.println("cluster: events against followers: " + table.summary());
        if (!table.hasPassed()) throw new AssertionError(table.toString());
    }

    private static Row.Case caseOf(String text) {
        String[] parts = text.split("/");
        assertThat(parts).as(text).hasSize(2);
        assertThat(parts[1]).isIn("up", "down");
        return new Row.Case(Event.valueOf(parts[0]), parts[1].equals("down"));
    }

    /// Rows that agree in these take their steps together.
    private static List<Optional<Outage>> outages(List<Row.Case> row) {
        return row.stream()
                .map(each -> Optional.of(each.event().outage.isClusterWide() ? each.event().outage : Outage.NODE)
                        .filter(_ -> each.needsOutage()))
                .toList();
    }

    /// One step in three is an event for the whole cluster.
    private static List<List<Row.Case>> randomSequences(Random random) {
        List<Event> wide = Stream.of(Event.values())
                .filter(event -> event.outage.isClusterWide())
                .toList();
        List<Event> narrow =
                Stream.of(Event.values()).filter(event -> !wide.contains(event)).toList();
        List<List<Event>> choices = Stream.generate(() -> random.nextInt(3) == 0 ? List.of(any(wide, random)) : narrow)
                .limit(SEQUENCE_LENGTH)
                .toList();
        return Stream.generate(() -> choices.stream()
                        .map(choice -> new Row.Case(any(choice, random), random.nextBoolean()))
                        .toList())
                .filter(EventTableTest::isPossible)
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
