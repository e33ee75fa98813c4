package io.chronik.transactions.coordinator;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.base.Invariant;
import io.chronik.transactions.coordinator.Transaction.Status;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransactionInvariantsTest {
    @ParameterizedTest
    @CsvSource({
        "PREPARE_COMMIT, PREPARE_ABORT",
        "PREPARE_COMMIT, COMPLETE_ABORT",
        "PREPARE_ABORT, COMPLETE_COMMIT",
        "PREPARE_ABORT, EMPTY",
        "ONGOING, COMPLETE_COMMIT",
        "ONGOING, EMPTY",
        "COMPLETE_ABORT, PREPARE_COMMIT"
    })
    void anOutcomeIsFinalAndNeedsItsMarkers(Status from, Status to) {
        assertViolates(known(from), known(to), "would go from");
    }

    @Test
    void anOpenTransactionKeepsItsPartitions() {
        assertViolates(known(Status.ONGOING), known(Status.EMPTY).ending(true, false, -1, (short) 0, 0), "no marker");
    }

    @Test
    void anEpochNeverFalls() {
        assertViolates(known(Status.EMPTY), known(Status.EMPTY).withEpoch(4, (short) -1, 1, 0), "would fall");
    }

    private static Transaction known(Status status) {
        return DecisionTable.known(status, 2);
    }

    private static void assertViolates(Transaction before, Transaction next, String message) {
        assertThatThrownBy(() -> TransactionInvariants.check(before, next))
                .isInstanceOf(Invariant.Violation.class)
                .hasMessageContaining(message);
    }
}
