package io.chronik.queues.partition;

import static io.chronik.queues.partition.Acknowledgement.ACCEPT;
import static io.chronik.queues.partition.Acknowledgement.REJECT;
import static io.chronik.queues.partition.DrivenPartition.MEMBER;
import static io.chronik.queues.partition.MemoryLog.START_MS;
import static io.chronik.queues.partition.MemoryLog.keyed;
import static io.chronik.queues.partition.MemoryLog.plain;
import static io.chronik.queues.partition.MemoryLog.record;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.Backoff;
import io.chronik.queues.partition.QueueSettings.Limits;
import io.chronik.queues.partition.SharePartitionStatus.Stall;
import io.chronik.queues.partition.scan.LogRead;
import io.chronik.queues.partition.stored.LetterId;
import io.chronik.queues.partition.stored.LetterState;
import io.chronik.queues.partition.stored.StoredLetter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.LongFunction;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

class OrderPerKeyTest {
    private final DrivenPartition queue = new DrivenPartition(tuning -> tuning.keyOrder = true);

    @Test
    void aKeyHasOneRecordInFlightAndRecordsWithoutAKeyAreNotOrdered() {
        queue.log.append(keyed("x"), keyed("x"), keyed("y"), plain(), plain(), keyed(""), keyed(""));

        assertThat(queue.fetch()).isEqualTo("0x1 2-5x1");
        assertThat(queue.status().records().blockedByKey()).isEqualTo(2);
    }

    @Test
    void aJobThatIsRedrivenAgainDoesNotInheritItsTurnAtTheKey() {
        // Given the redriven job 5, whose end is only in the ledger so far, and the job 0 that waits for its key
        redrive(0, 5);
        assertThat(fetchRedriven()).isEqualTo("5x1");
        queue.send(MEMBER, Acknowledgement.of(5, 5, ACCEPT));
        assertThat(queue.partition.nextLedgerWrite()).isPresent();
        queue.partition.onLedgerWriteEnded(true, queue.nowMs);
        redrive(1, 0);
        assertThat(fetchRedriven()).isEmpty();

        // When
        redrive(2, 5);

        // Then
        assertThat(fetchRedriven()).isEqualTo("0x1");
        queue.flush();
        assertThat(fetchRedriven()).isEmpty();
    }

    private void redrive(long letterOffset, long jobOffset) {
        var letter = new StoredLetter(new LetterId(Uuid.ONE_UUID, 0, letterOffset), LetterState.RETURNED);
        queue.partition.redriven().add(letter, jobOffset, queue.nowMs);
    }

    /// All jobs have the same key.
    private String fetchRedriven() {
        ByteBuffer batch =
                MemoryRecords.withRecords(Compression.NONE, keyed("x")).buffer();
        LongFunction<LogRead> read =
                at -> new LogRead(at, at + 1, List.of(new LogRead.Batch(at, at, 0, batch.remaining(), true, batch, 0)));
        for (long at; (at = queue.partition.nextRedrivenToInspect(queue.nowMs)) != -1; )
            queue.partition.inspect(read.apply(at), queue.nowMs);
        Acquisition acquisition = Acquisition.ofRedriven(MEMBER, 10);
        for (long at; (at = queue.partition.nextReadOffset(acquisition, queue.nowMs)) != -1; )
            queue.partition.acquire(acquisition, read.apply(at), queue.nowMs);
        return DrivenPartition.text(acquisition.ranges());
    }

    @Test
    void recordsThatCannotBeReadDoNotHoldBackOtherKeysIfTheirOwnIsKnown() {
        queue.configure(tuning -> tuning.delay = true);
        queue.log.append(keyed("x"), keyed("x"), MemoryLog.dueIn(100));
        assertThat(queue.fetch()).isEqualTo("0x1");
        queue.setReadableOffset(3);
        queue.accept(0, 0);
        queue.sleep(100);

        queue.log.append(keyed("y"), keyed("x"));

        assertThat(queue.fetch()).isEqualTo("3x1");
        queue.setReadableOffset(0);
        assertThat(queue.fetch()).isEqualTo("1-2x1");
    }

    @Test
    void aBacklogThatCannotBeReadDoesNotHoldBackALocalOne() {
        queue.log.append(keyed("x"), keyed("x"));
        queue.log.append(keyed("y"), keyed("y"));
        assertThat(queue.fetch()).isEqualTo("0x1 2x1");
        queue.configure(tuning -> tuning.maxRecordLocks = 0);
        queue.accept(0, 0);
        queue.accept(2, 2);
        queue.tuning.maxRecordLocks = 10;

        queue.setReadableOffset(2);
        queue.failOver();
        queue.restore();

        assertThat(queue.fetch()).isEqualTo("3x1");
        queue.setReadableOffset(0);
        queue.restore();
        assertThat(queue.fetch()).isEqualTo("1x1");
    }

    @Test
    void theNextRecordWaitsUntilTheAcceptIsStored() {
        queue.log.append(keyed("x"), keyed("x"), keyed("y"));
        queue.fetch();
        queue.send(MEMBER, Acknowledgement.of(2, 2, ACCEPT));
        assertThat(queue.partition.nextWrite()).isPresent();

        queue.send(MEMBER, Acknowledgement.of(0, 0, ACCEPT));
        queue.partition.onWritten(queue.nowMs);

        assertThat(queue.fetch()).isEmpty();
        queue.flush();
        assertThat(queue.fetch()).isEqualTo("1x1");
    }

    @Test
    void aBacklogIsStoredWithoutAnAcknowledgement() {
        queue.flush();
        queue.log.append(keyed("x"), keyed("x"));

        queue.fetch();
        queue.flush();

        assertThat(queue.store.state().extension().backlogs()).hasSize(1);
    }

    @Test
    void aWaitingRecordThatCannotBeReadHoldsBackOnlyItsKey() {
        queue.log.append(keyed("x"));
        queue.configure(tuning -> tuning.backoff = new Backoff(60_000, 60_000));
        queue.fetch();
        queue.release(0, 0);
        queue.failOver();
        queue.log.append(keyed("x"), keyed("y"));

        queue.partition.setReadableOffset(1, queue.nowMs);

        assertThat(queue.partition.nextReadOffset(new Acquisition("a", 1, 1, true), queue.nowMs))
                .isOne();
        assertThat(queue.fetch()).isEqualTo("2x1");
    }

    @Test
    void aRetryKeepsItsKeyAcrossAFailover() {
        queue.configure(tuning -> tuning.backoff = new Backoff(100, 100));
        queue.log.append(keyed("x"), keyed("x"), keyed("x"));
        queue.fetch();
        queue.release(0, 0);
        queue.log.append(keyed("x"), keyed("y"));

        queue.failOver();

        assertThat(queue.fetch()).isEqualTo("4x1");
        queue.restore();
        queue.sleep(100);
        for (int offset = 0; offset <= 3; offset++) {
            assertThat(queue.fetch()).isEqualTo(offset == 0 ? "0x2" : offset + "x1");
            queue.accept(offset, offset);
        }
    }

    @Test
    void aDeadLetterFreesItsKeyOnceItIsDurable() {
        queue.configure(tuning -> tuning.deadLetters = true);
        queue.log.append(keyed("x"), keyed("x"));
        queue.fetch();
        queue.acknowledge(0, 0, REJECT);

        assertThat(queue.fetch()).isEmpty();
        queue.partition.onDeadLettered(0, 0, queue.nowMs);
        queue.flush();
        assertThat(queue.fetch()).isEqualTo("1x1");
    }

    @Test
    void aDeadLetterThatANewLeaderFinishesBeforeItKnowsTheKeyIsNotOvertaken() {
        queue.configure(tuning -> tuning.deadLetters = true);
        queue.log.append(keyed("x"), keyed("x"));
        queue.fetch();
        queue.acknowledge(0, 0, REJECT);
        queue.failOver();
        queue.restore();

        queue.partition.onDeadLettered(0, 0, queue.nowMs);

        assertThat(queue.fetch()).isEmpty();
        queue.flush();
        assertThat(queue.fetch()).isEqualTo("1x1");
    }

    @Test
    void aDelayedRecordHoldsBackItsKeyButNotTheWindow() {
        queue.configure(tuning -> {
            tuning.delay = true;
            tuning.maxRecordLocks = 1;
        });
        queue.log.append(record("x", START_MS + 100), keyed("x"), record("x", START_MS + 300), keyed("y"));

        assertThat(queue.consumeAll()).isEqualTo(1);
        queue.sleep(100);
        assertThat(queue.consumeAll()).isEqualTo(2);
        queue.sleep(200);
        assertThat(queue.fetch()).isEqualTo("2x1");
    }

    @Test
    void tooManyDelayedKeysStallVisibly() {
        queue.configure(tuning -> {
            tuning.delay = true;
            tuning.limits = new Limits(100, 1, true);
        });
        queue.log.append(record("x", START_MS + 100));
        queue.log.append(keyed("y"));

        assertThat(queue.fetch()).isEmpty();
        assertThat(queue.status().stall()).isEqualTo(Stall.DELAYED_KEYS_LIMIT);
    }

    @Test
    void withoutMemoryNoMoreKeysAreDelayed() {
        queue.configure(tuning -> tuning.delay = true);
        queue.partition.setMemoryAvailable(false);
        queue.log.append(keyed("x"), record("y", START_MS + 100), keyed("z"));

        assertThat(queue.fetch()).isEqualTo("0x1");
        assertThat(queue.status().stall()).isEqualTo(Stall.PARKED_LIMIT);
    }

    @Test
    void withoutMemoryARecordIsStillDeliveredOnceItsKeyIsFree() {
        queue.partition.setMemoryAvailable(false);
        queue.log.append(keyed("x"), keyed("x"), keyed("x"));

        assertThat(queue.consumeAll()).isEqualTo(3);
    }

    @Test
    void turningItOnOrdersTheRecordsThatAreAlreadyInTheWindow() {
        queue.configure(tuning -> tuning.keyOrder = false);
        queue.log.append(keyed("x"), keyed("x"), keyed("x"));
        queue.fetch();
        queue.release(1, 2);

        queue.configure(tuning -> tuning.keyOrder = true);

        assertThat(queue.fetch()).isEmpty();
        queue.accept(0, 0);
        assertThat(queue.fetch()).isEqualTo("1x2");
    }

    @Test
    void turningItOffDeliversTheBacklogs() {
        queue.log.append(keyed("x"), keyed("x"), keyed("x"));
        queue.fetch();

        queue.configure(tuning -> tuning.keyOrder = false);

        assertThat(queue.fetch()).isEqualTo("1-2x1");
    }
}
