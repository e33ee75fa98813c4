package io.chronik.queues.partition;

import static io.chronik.queues.partition.Acknowledgement.ACCEPT;
import static io.chronik.queues.partition.Acknowledgement.GAP;
import static io.chronik.queues.partition.Acknowledgement.REJECT;
import static io.chronik.queues.partition.Acknowledgement.RELEASE;
import static io.chronik.queues.partition.Acknowledgement.RENEW;
import static io.chronik.queues.partition.MemoryLog.START_MS;
import static io.chronik.queues.partition.Tuning.LOCK_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.share.QueueStatus.Hold;
import io.chronik.queues.partition.AcknowledgeResult.Applied;
import io.chronik.queues.partition.AcknowledgeResult.Rejected;
import io.chronik.queues.partition.Totals.Outcome;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class AcknowledgementRulesTest {
    private final DrivenPartition queue = DrivenPartition.withDefaults();

    AcknowledgementRulesTest() {
        queue.log.appendBatches(5, 5, 5);
        queue.fetch("a", 5);
        queue.fetch("b", 5);
    }

    @Test
    void malformedBatchesAreInvalidRequests() {
        assertThat(errorOf("a", Acknowledgement.of(3, 2, ACCEPT))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(errorOf("a", Acknowledgement.of(0, 1, (byte) 5))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(errorOf("a", new Acknowledgement(0, 1, List.of()))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(errorOf("a", new Acknowledgement(0, 2, List.of(ACCEPT, ACCEPT))))
                .isEqualTo(Errors.INVALID_REQUEST);
        assertThat(errorOf("a", Acknowledgement.of(2, 3, ACCEPT), Acknowledgement.of(0, 1, ACCEPT)))
                .isEqualTo(Errors.INVALID_REQUEST);
        assertThat(errorOf("b", Acknowledgement.of(5, Long.MAX_VALUE, ACCEPT))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(queue.status().records().inFlight()).isEqualTo(10);
    }

    @Test
    void oneForeignOffsetRejectsAllAcknowledgementsOfThePartition() {
        Errors error = errorOf("a", Acknowledgement.of(0, 3, ACCEPT), Acknowledgement.of(4, 5, ACCEPT));

        assertThat(error).isEqualTo(Errors.INVALID_RECORD_STATE);
        assertThat(queue.status().records().inFlight()).isEqualTo(10);
        assertThat(queue.partition.nextWrite()).isEmpty();
    }

    @Test
    void aDoubledAcknowledgementFailsUnlessItIsBelowTheStoredStartOffset() {
        Acknowledgement first = Acknowledgement.of(0, 1, ACCEPT);
        assertThat(errorOf("a", first, Acknowledgement.of(1, 2, ACCEPT))).isEqualTo(Errors.INVALID_RECORD_STATE);
        assertThat(errorOf("a", first)).isEqualTo(Errors.NONE);

        assertThat(errorOf("a", first)).isEqualTo(Errors.INVALID_RECORD_STATE);
        queue.flush();
        assertThat(errorOf("a", first)).isEqualTo(Errors.NONE);
    }

    @Test
    void aLateAcknowledgementFailsEvenBeforeTheTimerHasRun() {
        queue.nowMs += LOCK_MS;

        assertThat(errorOf("a", Acknowledgement.of(0, 4, ACCEPT))).isEqualTo(Errors.INVALID_RECORD_STATE);
        assertThat(queue.fetch()).isEqualTo("0-9x2 10-14x1");
    }

    @Test
    void eachOffsetCanHaveItsOwnType() {
        queue.send("a", new Acknowledgement(0, 4, List.of(ACCEPT, RELEASE, REJECT, GAP, RENEW)));

        assertThat(queue.fetch("c", 1)).isEqualTo("1x2");
        assertThat(queue.status().records().unfinished()).isEqualTo(12);
        assertThat(queue.status().totals().of(Outcome.DISCARDED)).isEqualTo(1);
    }

    @Test
    void renewingRestartsTheLockWithoutAWrite() {
        queue.sleep(LOCK_MS - 1);

        assertThat(queue.send("a", Acknowledgement.of(1, 2, RENEW))).isEqualTo(new Applied(0, false));
        queue.sleep(1);
        assertThat(queue.status().holds()).containsExactly(new Hold(1, 2, "a", 1, START_MS + 2 * LOCK_MS - 1));
        assertThat(queue.partition.nextDeadlineMs()).isEqualTo(START_MS + 2 * LOCK_MS - 1);
    }

    @Test
    void anAcceptBeforeARenewalStillWaitsForItsWrite() {
        assertThat(queue.send("a", new Acknowledgement(0, 1, List.of(ACCEPT, RENEW))))
                .isInstanceOfSatisfying(
                        Applied.class, applied -> assertThat(applied.ticket()).isPositive());
    }

    @Test
    void renewingCanBeTurnedOff() {
        queue.configure(tuning -> tuning.renew = false);

        assertThat(errorOf("a", Acknowledgement.of(0, 0, RENEW))).isEqualTo(Errors.INVALID_RECORD_STATE);
    }

    @Test
    void theEndOfASessionUsesAnAttemptUnlessTheNodeEndedIt() {
        queue.partition.releaseMember("a", true, queue.nowMs);
        queue.partition.releaseMember("b", false, queue.nowMs);

        assertThat(queue.fetch("c", 10)).isEqualTo("0-4x2 5-9x1");
    }

    @Test
    void aResponseThatWasNeverSentUsesNoAttempt() {
        queue.partition.returnUnsent("a", List.of(new AcquiredRange(3, 6, 1)), queue.nowMs);

        assertThat(queue.fetch("c", 2)).isEqualTo("3-4x1");
    }

    private Errors errorOf(String memberId, Acknowledgement... batches) {
        return queue.send(memberId, batches) instanceof Rejected rejected ? rejected.error() : Errors.NONE;
    }
}
