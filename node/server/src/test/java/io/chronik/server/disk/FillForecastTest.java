package io.chronik.server.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.chronik.protocol.disk.DiskStatus.Forecast;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FillForecastTest {
    private static final long MB = 1_000_000;
    private static final long GB = 1_000 * MB;
    private static final long HOUR_S = 3_600;
    private static final long DAY_S = 24 * HOUR_S;

    private final FillForecast forecast = new FillForecast();
    private final Random random = new Random(1);
    private long nowS;

    /// Samples `headroom`, a function of the time in seconds. Returns for how many seconds the alert's condition held.
    private long runUntil(long endS, LongUnaryOperator headroom) {
        long alertS = 0;
        for (; nowS <= endS; nowS += 5) {
            forecast.onSample(nowS * 1_000 + random.nextInt(50) - 7_777, headroom.applyAsLong(nowS));
            if (forecast.forecast()
                    .filter(Forecast::firm)
                    .filter(each -> each.fullInMs() < DAY_S * 1_000)
                    .isPresent()) alertS += 5;
        }
        return alertS;
    }

    private void assertFirmlyFullIn(long seconds) {
        Forecast found = forecast.forecast().orElseThrow();
        assertThat(found.firm()).isTrue();
        assertThat(found.fullInMs() / 1_000).isCloseTo(seconds, withinPercentage(15));
    }

    @Test
    void aFreshNodeThatFillsFastHasAForecastAfterAMinute() {
        runUntil(60, s -> GB - s * 5 * MB);

        assertFirmlyFullIn(140);
    }

    @Test
    void slowGrowthIsKnownADayAhead() {
        assertThat(runUntil(2 * DAY_S - HOUR_S, s -> (3 * DAY_S - s) * MB)).isZero();
        assertThat(runUntil(2 * DAY_S + HOUR_S, s -> (3 * DAY_S - s) * MB)).isCloseTo(HOUR_S, withinPercentage(1));
    }

    @Test
    void aBurstOnAnEmptyDiskIsShownButIsNotFirm() {
        LongUnaryOperator burst = s -> 1_000 * GB - Math.min(s, 600) * 50 * MB;

        assertThat(runUntil(500, burst)).isZero();
        assertThat(forecast.forecast().orElseThrow().bytesPerSecond()).isEqualTo(50 * MB);
        assertThat(runUntil(DAY_S, burst)).isZero();
        assertThat(forecast.forecast()).isEmpty();
    }

    @Test
    void aJumpIsNoGrowth() {
        assertThat(runUntil(DAY_S, s -> (s < 7_003 ? 100 * GB : GB) - random.nextInt(10_000)))
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {-300, 300})
    void aJumpDoesNotChangeTheRate(long jumpMb) {
        runUntil(60, s -> GB - s * MB + (s < 33 ? 0 : jumpMb * MB));

        assertFirmlyFullIn(940 + jumpMb);
    }

    /// A rhythm is known once it has repeated.
    @ParameterizedTest
    @ValueSource(longs = {15, 35, 60, 300, 1_700, HOUR_S, 5 * HOUR_S, DAY_S})
    void aSawtoothIsNoGrowth(long periodS) {
        LongUnaryOperator sawtooth = s -> (2 * periodS - s % periodS) * MB + random.nextInt(100_000);
        runUntil(3 * periodS, sawtooth);

        assertThat(runUntil(Math.max(HOUR_S, 6 * periodS), sawtooth)).isZero();
    }

    @Test
    void smallRecoveriesDoNotHideTheRhythmOfLargeOnes() {
        LongUnaryOperator sawtooth = s -> (2 * DAY_S - s % DAY_S - s % 300) * MB;
        runUntil(2 * DAY_S, sawtooth);

        assertThat(runUntil(4 * DAY_S, sawtooth)).isZero();
    }

    @Test
    void growthUnderASawtoothHasItsNetRate() {
        runUntil(2 * HOUR_S, s -> (12 * HOUR_S - s - s % 300 * 10) * MB);

        assertFirmlyFullIn(10 * HOUR_S);
    }

    @Test
    void aToothThatDoesNotFitIsForecast() {
        runUntil(3 * HOUR_S, s -> (2 * HOUR_S - s % HOUR_S) * MB);

        // When another program has taken most of the room
        runUntil(3 * HOUR_S + 600, s -> (1_800 - s % HOUR_S) * MB);

        assertFirmlyFullIn(1_200);
    }

    @Test
    void retentionThatStopsIsNoticed() {
        runUntil(HOUR_S, s -> (HOUR_S - s % 300) * MB);

        runUntil(HOUR_S + 600, s -> (2 * HOUR_S - s) * MB);

        assertFirmlyFullIn(3_000);
    }

    @Test
    void theForecastEndsSoonAfterTheGrowth() {
        runUntil(120, s -> GB - Math.min(s, 80) * 5 * MB);

        assertThat(forecast.forecast()).isEmpty();
    }
}
