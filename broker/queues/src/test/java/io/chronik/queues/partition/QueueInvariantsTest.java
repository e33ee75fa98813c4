package io.chronik.queues.partition;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.base.Invariant;
import io.chronik.queues.partition.Run.State;
import io.chronik.queues.partition.delay.DueIndex;
import io.chronik.queues.partition.keys.KeyQueues;
import io.chronik.queues.partition.stored.StateWrite;
import io.chronik.queues.partition.stored.StoredState;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class QueueInvariantsTest {
    private static final Run READY = Run.ready(5, 9);

    private final RunTable table = new RunTable();
    private final KeyQueues keys = new KeyQueues(List.of());
    private final Journal journal = new Journal(StoredState.startingAt(5), table, new DueIndex(List.of()), keys);
    private final RecordLifecycle lifecycle =
            new RecordLifecycle(table, keys, journal, new Totals(), new Tuning().settings(), 0);

    @Test
    void onlyAReadyRecordWhoseKeyAndDueTimeAreKnownIsDelivered() {
        for (State state : EnumSet.complementOf(EnumSet.of(State.READY)))
            assertViolates(() -> lifecycle.acquire(READY.in(state, 0), "ann", 0));
        assertViolates(() -> lifecycle.acquire(READY.withInspected(false), "ann", 0));
    }

    @Test
    void onlyADeliveryCanFailOrBeTakenBack() {
        assertViolates(() -> lifecycle.retry(READY, 0));
        assertViolates(() -> lifecycle.undoDelivery(READY));
    }

    @Test
    void aFailedRecordIsFinishedOnlyByItsDeadLetter() {
        assertViolates(() -> lifecycle.finish(READY.in(State.ARCHIVING, 0)));
        assertViolates(() -> lifecycle.onDeadLettered(READY));
    }

    @Test
    void theStoredStartOffsetPassesNoUnfinishedRecord() {
        table.add(READY);
        assertViolates(() -> startWrite(6));
    }

    @Test
    void oneWriteIsInFlightAtATime() {
        var _ = startWrite(5);
        assertViolates(() -> startWrite(5));
    }

    private static void assertViolates(Runnable step) {
        assertThatThrownBy(step::run).isInstanceOf(Invariant.Violation.class);
    }

    private StateWrite startWrite(long startOffset) {
        return journal.startWrite(startOffset, 0, QueueSettings.Limits.DEFAULTS);
    }
}
