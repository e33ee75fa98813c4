package io.chronik.it.history;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/// Compares every follower with a `read_committed` scan after every event. `-Dit.rows` selects rows, as in
/// `RECOVERY,UNDELETE/down,RETENTION/up+RESTORE/down`.
@Tag("history")
@Isolated("it keeps two cores busy")
class EventTableTest {
    @Test
    @Timeout(value = 3, unit = TimeUnit.HOURS) // Each cell that fails may wait for the deadline.
    void everyFollowerAgreesWithTheLogAfterEveryEvent() {
        // Given
        String all = Event.ofThisBuild().stream().map(Event::name).collect(joining(","));
        List<List<Row.Case>> rows = Stream.of(System.getProperty("it.rows", all).split(","))
                .flatMap(row -> row.contains("/") ? Stream.of(row) : Stream.of(row + "/up", row + "/down"))
                .map(row ->
                        Stream.of(row.split("\\+")).map(EventTableTest::caseOf).toList())
                .toList();
        Table table = new Table();

        // When
        try (Trial trial = new Trial(table, Site::new)) {
            rows.stream()
                    .collect(groupingBy(EventTableTest::outages, LinkedHashMap::new, toList()))
                    .values()
                    .forEach(trial::run);
        }

        // Then
        table.assertPassed();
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
}
