package io.chronik.search.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class HangDetectorTest {
    private final HangDetector detector = new HangDetector();

    @Test
    void aChildThatGetsCpuTimeHasTenMinutes() {
        for (int s = 1; s < 600; s++)
            assertThat(detector.hangs(1_000L * s, Duration.ofMillis(s / 30))).isFalse();
        assertThat(detector.hangs(600_000, Duration.ofSeconds(1))).isTrue();
    }

    @Test
    void aFrozenChildHasOneMinute() {
        assertThat(detector.hangs(1_000, Duration.ofSeconds(1))).isFalse();
        assertThat(detector.hangs(61_000, Duration.ofSeconds(1))).isTrue();
    }
}
