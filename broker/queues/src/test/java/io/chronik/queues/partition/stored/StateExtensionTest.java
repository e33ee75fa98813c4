package io.chronik.queues.partition.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.chronik.queues.partition.ranges.OffsetRange;
import io.chronik.queues.partition.scan.DueForms;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// `-Dtest.scale=N` fuzzes N times as long.
class StateExtensionTest {
    private static final StateExtension STATE = new StateExtension(
            3,
            2,
            List.of(new StoredSchedule(
                    new DelayRule("d", 9, DueForms.STRICT, true),
                    true,
                    300,
                    4,
                    List.of(new StoredSchedule.Region(5, 8, 2, 7)))),
            List.of(new OffsetRange(10, 19), new OffsetRange(22, 22)),
            List.of(new ListedRange(10, 19, 1, 6, false, 0)),
            List.of(new StoredBacklog(-1, 20, 30, 4)));

    @Test
    void theBytesOfVersionZeroNeverChange() {
        byte[] bytes = HexFormat.of()
                .parseHex("000302" + "0101640903ac02040105030207" + "020a090300" + "010a09010600"
                        + "01140affffffffffffffffff0104");

        assertThat(STATE.encode()).isEqualTo(bytes);
        assertThat(StateExtension.decode(bytes)).isEqualTo(STATE);
    }

    @Test
    void anUpdateReplacesItsOffsetsAndKeys() {
        ListedRange retried = new ListedRange(12, 12, 2, 0, false, 0);
        StoredBacklog other = new StoredBacklog(5, 40, 41, 2);
        List<OffsetRange> cleared = List.of(new OffsetRange(12, 13), new OffsetRange(19, 25));
        StateExtension update = new StateExtension(
                4, 2, List.of(), cleared, List.of(retried), List.of(StoredBacklog.removed(-1), other));

        StateExtension merged = STATE.merge(update);

        assertThat(merged.listed())
                .containsExactly(
                        new ListedRange(10, 11, 1, 6, false, 0), retried, new ListedRange(14, 18, 1, 6, false, 0));
        assertThat(merged.backlogs()).containsExactly(other);
        assertThat(merged.schedules()).isEmpty();
        assertThat(merged.merge(STATE)).as("after a late update").isEqualTo(merged);
    }

    @Test
    void truncatedBytesAndLaterVersionsAreRejected() {
        byte[] bytes = STATE.encode();
        for (int length = 0; length < bytes.length; length++) {
            byte[] truncated = Arrays.copyOf(bytes, length);
            assertThatIllegalArgumentException().isThrownBy(() -> StateExtension.decode(truncated));
        }
        bytes[0] = 2;
        assertThatIllegalArgumentException()
                .isThrownBy(() -> StateExtension.decode(bytes))
                .withMessageContaining("later release");
    }

    @Test
    void corruptBytesFailInNoOtherWay() {
        Random random = new Random(1);
        for (int i = 0; i < 2_000 * Integer.getInteger("test.scale", 1); i++) {
            byte[] bytes = STATE.encode();
            for (int edits = 0; edits <= i % 3; edits++) bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();

            Throwable thrown = catchThrowable(() -> StateExtension.decode(bytes));

            if (thrown != null) assertThat(thrown).isInstanceOf(IllegalArgumentException.class);
        }
    }
}
