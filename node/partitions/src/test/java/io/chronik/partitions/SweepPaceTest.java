package io.chronik.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SweepPaceTest {
    private final SweepPace pace = new SweepPace(100);

    @Test
    void tenTimesTheReplicasAreSweptATenthAsOften() {
        assertThat(IntStream.range(0, 50).filter(_ -> pace.isDue(100))).hasSize(50);
        assertThat(IntStream.range(0, 50).filter(_ -> pace.isDue(1_000))).containsExactly(9, 19, 29, 39, 49);
    }

    @Test
    void aLongRestAllowsOnlyOneEarlySweep() {
        for (int round = 0; round < 100; round++) pace.skip();

        assertThat(pace.isDue(1_000)).isTrue();
        assertThat(pace.isDue(1_000)).isFalse();
    }
}
