package io.chronik.search.index;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ThrottleTest {
    @Test
    void readersShareTheRateEqually() {
        Throttle throttle = new Throttle();
        long[] resumeAtMs = new long[2];
        long[] bytes = new long[2];

        for (long nowMs = 0; nowMs < 100_000; nowMs++) {
            for (int reader = 0; reader < 2; reader++) {
                if (nowMs < resumeAtMs[reader]) continue;
                bytes[reader] += 1_000;
                resumeAtMs[reader] = throttle.pay(1_000, 10_000, nowMs);
            }
        }

        assertThat(bytes[0]).isBetween(495_000L, 505_000L);
        assertThat(bytes[1]).isBetween(495_000L, 505_000L);
    }
}
