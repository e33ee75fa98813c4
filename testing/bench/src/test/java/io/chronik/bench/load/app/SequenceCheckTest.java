package io.chronik.bench.load.app;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class SequenceCheckTest {
    private final SequenceCheck check = new SequenceCheck(2);

    @Test
    void partitionsMayOvertakeEachOther() {
        check.onRecord(1, 1);
        check.onRecord(1, 2);
        check.onRecord(0, 0);

        assertThatCode(() -> check.verifyComplete(3)).doesNotThrowAnyException();
    }

    @Test
    void aDuplicateFailsEvenInAnotherPartition() {
        check.onRecord(0, 0);

        assertThatThrownBy(() -> check.onRecord(1, 0)).hasMessage("record 0 arrived twice");
    }

    @Test
    void reorderingWithinAPartitionFails() {
        check.onRecord(0, 1);

        assertThatThrownBy(() -> check.onRecord(0, 0)).hasMessageContaining("record 0 arrived after record 1");
    }

    @Test
    void aLostRecordFails() {
        check.onRecord(0, 0);
        check.onRecord(0, 2);

        assertThatThrownBy(() -> check.verifyComplete(3)).hasMessage("record 1 did not arrive");
    }

    @Test
    void aRecordThatWasNotSentFails() {
        check.onRecord(0, 0);
        check.onRecord(0, 1);

        assertThatThrownBy(() -> check.verifyComplete(1)).hasMessage("record 1 arrived, but was not sent");
    }
}
