package io.chronik.log.sync;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JournalPolicyTest {
    private static final int KIB = 1024;

    private final JournalPolicy choice = new JournalPolicy();

    @Test
    void fiveBatchesOfTheJavaProducersDefaultAreSmallEitherWay() {
        assertThat(choice.isSmall(1, 5 * 16 * KIB, true)).isTrue();
        assertThat(choice.isSmall(1, 5 * 16 * KIB, false)).isTrue();
    }

    @Test
    void twoLargeBatchesOfADirectLogAreWrittenOnceEveryTime() {
        assertThat(choice.isSmall(1, 2 * 64 * KIB, false)).isTrue();
        assertThat(choice.isSmall(1, 2 * 64 * KIB, true)).isFalse();
        assertThat(choice.isSmall(1, 2 * 64 * KIB, true)).isFalse();
    }

    @Test
    void theMoreLogsTheMoreIsSmall() {
        assertThat(choice.isSmall(64, 1024 * KIB, true)).isTrue();
        assertThat(choice.isSmall(12, 1024 * KIB, true)).isFalse();
    }

    @Test
    void whatHasGatheredDuringALargeGroupCommitDoesNotKeepTheNextOnesLarge() {
        assertThat(choice.isSmall(1, 400 * KIB, false)).isFalse();
        assertThat(choice.isSmall(1, 400 * KIB, false)).isTrue();
    }
}
