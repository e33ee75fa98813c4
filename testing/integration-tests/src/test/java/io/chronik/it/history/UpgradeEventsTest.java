package io.chronik.it.history;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/// The rows of [EventTableTest] that need an earlier release. The followers begin with the positions that it stored.
@Tag("nightly")
@Tag("upgrade")
@Isolated("it keeps two cores busy")
class UpgradeEventsTest {
    @Test
    void everyFollowerAgreesWithTheLogDuringAndAfterAnUpgrade() {
        // Given
        List<List<Row.Case>> rows = Stream.of(false, true)
                .map(isNodeDown -> List.of(
                        new Row.Case(Event.UPGRADE_BEGUN, isNodeDown),
                        new Row.Case(Event.UPGRADE_FINALIZED, isNodeDown)))
                .toList();
        Table table = new Table();

        // When
        try (Trial trial = new Trial(table, Site::ofLastRelease)) {
            trial.run(rows);
        }

        // Then
        table.assertPassed();
    }
}
