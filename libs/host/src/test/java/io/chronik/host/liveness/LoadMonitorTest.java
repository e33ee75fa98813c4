package io.chronik.host.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.Lane;
import io.chronik.host.lane.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// When a timeout of 2 s expires, in real time.
class LoadMonitorTest {
    private static final long TIMEOUT_MS = 2_000;

    private final VirtualTime time = new VirtualTime();
    private double runnablePerCpu = 1;
    private final LoadMonitor load = new LoadMonitor(time.lane(), () -> runnablePerCpu, TIMEOUT_MS);
    private final List<Long> expiredAfterMs = new ArrayList<>();

    LoadMonitorTest() {
        load.start();
        time.advance(1_000);
    }

    @Test
    void aBusyMachineKeepsTheConfiguredTimeout() {
        runnablePerCpu = 6;
        time.advance(10_000);

        assertThat(tookMs(load.loadAware())).isEqualTo(TIMEOUT_MS);
    }

    @Test
    void anOverloadedMachineExtendsItUpToALimit() {
        runnablePerCpu = 1_000;
        time.advance(600);

        assertThat(tookMs(load.loadAware())).isEqualTo(Slowdown.MAX_FACTOR * TIMEOUT_MS);
    }

    @Test
    void aTimeoutThatTheOperatorSetIsNotExtended() {
        runnablePerCpu = 1_000;
        time.advance(600);

        assertThat(tookMs(load.clock(true))).isEqualTo(TIMEOUT_MS);
    }

    @Test
    void timersThatAreLateAgainAndAgainExtendItToo() {
        // When: as under a CPU quota, with a short run queue
        for (int i = 0; i < Slowdown.SAMPLES; i++) {
            time.pause(200 + 60);
            time.settle();
        }

        // Then
        assertThat(load.loadAware().factor()).isEqualTo(4);
    }

    @Test
    void aShortBurstExtendsNothing() {
        runnablePerCpu = 1_000;
        time.advance(400);
        runnablePerCpu = 1;

        assertThat(tookMs(load.loadAware())).isEqualTo(TIMEOUT_MS);
    }

    @Test
    void secondsAfterTheOverloadItIsAsConfiguredAgain() {
        runnablePerCpu = 1_000;
        time.advance(60_000);
        runnablePerCpu = 1;
        time.advance(5_000);

        assertThat(tookMs(load.loadAware())).isEqualTo(TIMEOUT_MS);
    }

    @Test
    void aPauseOfThisProcessCountsAsOneStepAndExtendsNothingAfterIt() {
        // Given
        var _ = startTimeout(load.loadAware());
        var _ = startTimeout(load.withoutPauses());

        // When
        time.pause(60_000);
        time.advance(10_000);

        // Then
        assertThat(expiredAfterMs).containsExactly(60_000 + TIMEOUT_MS - 250, 60_000 + TIMEOUT_MS - 250);
    }

    @Test
    void aTimerCanBeCancelledAfterItsConfiguredTimeHasPassed() {
        // Given
        runnablePerCpu = 1_000;
        time.advance(600);
        Lane.Timer timer = startTimeout(load.loadAware());
        time.advance(2 * TIMEOUT_MS);

        // When
        timer.cancel();
        time.advance(60_000);

        // Then
        assertThat(expiredAfterMs).isEmpty();
    }

    private long tookMs(LoadAwareClock clock) {
        var _ = startTimeout(clock);
        time.advance(60_000);
        return expiredAfterMs.getLast();
    }

    private Lane.Timer startTimeout(LoadAwareClock clock) {
        long startMs = time.nowMs();
        return clock.on(time.lane()).after(TIMEOUT_MS, () -> expiredAfterMs.add(time.nowMs() - startMs));
    }
}
