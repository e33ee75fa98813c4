package io.chronik.sql.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.space.DiskSpace;
import io.chronik.sql.protocol.QueryLimits;
import org.junit.jupiter.api.Test;

class TemporaryRoomTest {
    private static final long MIB = 1 << 20;

    private long freeBytes = 320 * MIB;

    /// Its reserve is 10 MiB, and background work leaves twice that.
    private final TemporaryRoom room =
            new TemporaryRoom(new DiskSpace(() -> new DiskSpace.Usage(freeBytes, 320 * MIB)));

    @Test
    void piecesShrinkWithTheDiskAndWithItsRoom() {
        assertThat(room.pieceBytes(MIB, 8 * MIB)).isEqualTo(8 * MIB);
        assertThat(room.pieceBytes(MIB, 500 * MIB)).isEqualTo(16 * MIB);
        freeBytes = 40 * MIB;
        assertThat(room.pieceBytes(MIB, 500 * MIB)).isEqualTo(5 * MIB);
        freeBytes = 0;
        assertThat(room.pieceBytes(MIB, 500 * MIB)).isEqualTo(MIB);
    }

    @Test
    void allQueriesTogetherSpillLessThanTheRoom() {
        var limits = new QueryLimits(1, MIB, 100 * MIB, false);
        assertThat(room.limit(limits, 2)).isEqualTo(limits);
        freeBytes = 70 * MIB;
        assertThat(room.limit(limits, 2)).isEqualTo(new QueryLimits(1, MIB, 20 * MIB, true));
        freeBytes = 0;
        assertThat(room.limit(limits, 2)).isEqualTo(new QueryLimits(1, MIB, 0, true));
    }

    @Test
    void aChildIsNotEndedForItsOwnClaim() {
        freeBytes = 30 * MIB;
        try (var _ = room.claim("a test", 10 * MIB)) {
            freeBytes = 20 * MIB;
            assertThat(room.isExhausted()).isFalse();
            freeBytes--;
            assertThat(room.isExhausted()).isTrue();
            assertThat(room.toleratedBytes()).isEqualTo(10 * MIB);
            freeBytes = 5 * MIB;
            assertThat(room.toleratedBytes()).isEqualTo(MIB);
        }
    }
}
