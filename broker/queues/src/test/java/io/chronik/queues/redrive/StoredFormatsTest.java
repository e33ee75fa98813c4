package io.chronik.queues.redrive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.chronik.admin.record.BatchDecoder;
import io.chronik.protocol.deadletter.DeadLetter;
import io.chronik.queues.partition.stored.LetterId;
import io.chronik.queues.partition.stored.LetterState;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Random;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

/// The ledger's records, and the headers of dead letters. `-Dtest.scale` makes the fuzzing longer.
class StoredFormatsTest {
    private static final int ROUNDS = 2_000 * Integer.getInteger("test.scale", 1);

    private final Random random = new Random(1);

    private static SimpleRecord page() {
        return page(LedgerPage.NO_EPOCH);
    }

    private static SimpleRecord page(int letterEpoch) {
        int[] states = new int[LedgerPage.LETTERS];
        states[1] = LetterState.waiting(2);
        states[2] = LetterState.failed(3, true);
        states[3] = LetterState.FINISHED;
        return LedgerCodec.encode(
                new Ledger.Change(
                        new QueueId("g", new Uuid(1, 2), 3),
                        new LetterId(new Uuid(4, 5), 6, 1_024),
                        LedgerPage.of(states, 7, letterEpoch)),
                0);
    }

    @Test
    void theLedgersFormatIsTheReleasedOne() {
        SimpleRecord page = page();

        assertThat(HexFormat.of().formatHex(Utils.toArray(page.key())))
                .isEqualTo("0000" + "00000000000000010000000000000002" + "00000003" + "00000000000000040000000000000005"
                        + "00000006" + "0000000000000400" + "67");
        assertThat(HexFormat.of().formatHex(Utils.toArray(page.value())))
                .isEqualTo("0000" + "00000007" + "0000" + "0003" + "0047" + "00ff" + "ff00ff00ff00fb00");
        assertThat(HexFormat.of().formatHex(Utils.toArray(page(8).value())))
                .startsWith("0001" + "00000007" + "00000008" + "0000");
    }

    @Test
    void aRecordOfALaterVersionIsNotGuessedAt() {
        SimpleRecord page = page();

        assertThatThrownBy(() -> LedgerCodec.decode(page.key(), page.value().putShort(0, (short) 2)))
                .hasMessageContaining("unknown version 2");
    }

    @Test
    void aDamagedPageIsRejectedOrComplete() {
        for (int round = 0; round < ROUNDS; round++) {
            ByteBuffer key = round % 2 == 0 ? damaged(page().key(), 0) : page().key();
            ByteBuffer value = damaged(page(round % 3 - 1).value(), 0);
            Throwable failure = catchThrowable(() -> Objects.requireNonNull(
                            LedgerCodec.decode(key, value.limit(random.nextInt(value.limit() + 1)))
                                    .page())
                    .states());
            if (failure != null) assertThat(failure).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void aDamagedDeadLetterIsCorruptOrNoDeadLetter() {
        RedriveFixture fixture = new RedriveFixture();
        fixture.produce(2);
        fixture.fail("g", 0, 1);
        for (int round = 0; round < ROUNDS; round++) {
            ByteBuffer bytes = fixture.topics.from(RedriveFixture.DEAD, 0).buffer();
            var batch = MemoryRecords.readableRecords(damaged(bytes, DefaultRecordBatch.RECORD_BATCH_OVERHEAD))
                    .batches()
                    .iterator()
                    .next();
            Throwable failure = catchThrowable(() -> BatchDecoder.forEach(
                    batch,
                    record -> DeadLetter.of(record).map(DeadLetter::offset).orElse(0L) >= 0,
                    _ -> {}));
            if (failure != null) assertThat(failure).isInstanceOf(CorruptRecordException.class);
        }
    }

    private ByteBuffer damaged(ByteBuffer bytes, int from) {
        return bytes.put(random.nextInt(from, bytes.limit()), (byte) random.nextInt());
    }
}
