package io.chronik.links.progress;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LagClockTest {
    private final LagClock clock = new LagClock(1_000);

    @Test
    void theLagIsTheTimeSinceTheSourceHadOnlyWhatIsMirrored() {
        clock.onSourceEnd(10, 2_000, 0);
        clock.onSourceEnd(20, 3_000, 0);
        clock.onSourceEnd(30, 4_000, 0);

        assertThat(clock.read(5, 5_000)).isEqualTo(new LagClock.Reading(30, 1_000, 4_000, false));
        assertThat(clock.read(25, 5_000)).isEqualTo(new LagClock.Reading(30, 1_000, 2_000, true));
    }

    @Test
    void anIdleSourceKeepsTheLagSmallAndASilentOneLetsItGrow() {
        clock.onSourceEnd(10, 2_000, 10);
        clock.onSourceEnd(10, 50_000, 10);

        assertThat(clock.read(10, 50_100).behindMs()).isEqualTo(100);
        assertThat(clock.read(10, 110_000).behindMs()).isEqualTo(60_000);
    }

    @Test
    void aLateResponseDoesNotLowerTheSourceEndButATruncationDoes() {
        clock.onSourceEnd(20, 3_000, 0);

        clock.onSourceEnd(10, 2_500, 0);
        assertThat(clock.read(0, 4_000).sourceEndOffset()).isEqualTo(20);

        clock.onSourceEnd(15, 3_500, 0);
        assertThat(clock.read(0, 4_000).sourceEndOffset()).isEqualTo(15);
    }

    @Test
    void aLongLagIsNeverUnderstatedAndOverstatedOnlyALittle() {
        // Given a source that gets one record per second, and a mirror that is 1,000 records behind
        int behind = 1_000;
        for (int second = 1; second <= 5_000; second++) {
            long mirrored = Math.max(0, second - behind);
            long nowMs = 1_000 + second * 1_000L;

            // When
            clock.onSourceEnd(second, nowMs, mirrored);

            // Then
            if (second > behind)
                assertThat(clock.read(mirrored, nowMs).behindMs()).isBetween(behind * 1_000L, behind * 1_150L);
        }
    }
}
