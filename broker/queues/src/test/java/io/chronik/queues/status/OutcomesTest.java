package io.chronik.queues.status;

import static io.chronik.queues.status.Statuses.accepted;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.queues.partition.Totals.Outcome;
import io.chronik.queues.runtime.PartitionStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutcomesTest {
    private final Outcomes outcomes = new Outcomes();

    @Test
    void aGroupsCountDoesNotFallWhenAPartitionMovesOrIsReloaded() {
        assertThat(acceptedOf(accepted(0, 10), accepted(1, 5))).isEqualTo(15);
        assertThat(acceptedOf(accepted(0, 12))).isEqualTo(17);
        assertThat(acceptedOf(accepted(0, 3), accepted(1, 1))).isEqualTo(21);
    }

    private long acceptedOf(PartitionStatus... loaded) {
        return requireNonNull(outcomes.update(List.of(loaded)).get("workers")).of(Outcome.ACCEPTED);
    }
}
