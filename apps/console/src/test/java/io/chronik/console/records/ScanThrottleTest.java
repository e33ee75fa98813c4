package io.chronik.console.records;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScanThrottleTest {
    private static final long STEP_NS = 5_000_000;

    private long nowNs;
    private double ownLoad;

    @ParameterizedTest
    @CsvSource({"0, 0.9, 1, 1", "50e6, 0.1, 1, 1", "200e6, 0.8, 0.05, 0.07"})
    void aScanYieldsOnlyToProducersThatNeedTheMachine(
            double bytesPerSecond, double othersLoad, double least, double most) {
        ScanThrottle pace = new ScanThrottle(
                2, () -> (long) (bytesPerSecond * (double) nowNs / 1e9), () -> Math.min(1, othersLoad + ownLoad));
        int steps = 2_000;

        for (int step = 0; step < steps; step++) {
            nowNs += STEP_NS;
            long pauseNs = pace.pauseNs(STEP_NS, nowNs);
            ownLoad = pauseNs == 0 ? 0.5 : 0;
            nowNs += pauseNs;
        }

        assertThat((double) (steps * STEP_NS) / nowNs).isBetween(least, most);
    }
}
