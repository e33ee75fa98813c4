package io.chronik.cli.balancing;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.protocol.balancing.BalancingResponse;
import io.chronik.protocol.balancing.BalancingStatus;
import io.chronik.protocol.balancing.MovesPlan;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RebalanceCommandTest {
    @ParameterizedTest
    @CsvSource({
        // The moves that are done, running and planned at the start; those that are done at the end
        "0, 0, 9, 9,  true",
        "0, 0, 9, 4,  false",
        "5, 2, 3, 10, true",
        "5, 2, 3, 9,  false",
        "0, 0, 0, 0,  false", // Changes of preferred leaders are not counted.
    })
    void aRebalanceIsKnownToBeCompleteOnlyIfAllItsCopiesWereMade(
            int doneBefore, int running, int planned, int doneAfter, boolean complete) {
        MovesPlan plan = new MovesPlan(planned, planned, 0, 0, List.of(), List.of());
        BalancingResponse started = new BalancingResponse(status(doneBefore, running), Optional.of(plan));

        assertThat(RebalanceCommand.hasCopiedAll(started, status(doneAfter, 0))).isEqualTo(complete);
    }

    private static BalancingStatus status(int done, int running) {
        List<MovesPlan.Move> moving =
                Collections.nCopies(running, new MovesPlan.Move("orders", 0, List.of(1), List.of(2), 0));
        return new BalancingStatus(
                running > 0, true, Optional.empty(), Optional.empty(), 1, done, 0, running, 0, moving, Map.of());
    }
}
