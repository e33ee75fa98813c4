package io.chronik.quorum.quota;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TokenBucketsTest {
    private static final long BURST_NS = SECONDS.toNanos(10);
    private static final long NO_BOUND = SECONDS.toNanos(1_000_000);

    private final TokenBuckets<String> spent = new TokenBuckets<>();
    private long nowNs = Long.MAX_VALUE - SECONDS.toNanos(60); // The clock may begin anywhere, and overflow.

    private long take(String holder, long seconds) {
        return spent.take(holder, SECONDS.toNanos(seconds), BURST_NS, NO_BOUND, nowNs);
    }

    /// Requests of all sizes, each after the wait that the one before was told.
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aClientThatAlwaysWaitsGetsItsRateAndTheBurst(long seed) {
        // Given
        Random random = new Random(seed);
        long beginNs = nowNs;
        long takenNs = 0;

        // When
        for (int i = 0; i < 10_000; i++) {
            long costNs = random.nextLong(SECONDS.toNanos(i % 100 == 0 ? 30 : 1));
            takenNs += costNs;
            nowNs += Math.max(0, spent.take("a", costNs, BURST_NS, NO_BOUND, nowNs));
        }

        // Then
        assertThat(takenNs).isEqualTo(nowNs - beginNs + BURST_NS);
    }

    @Test
    void anIdleClientGetsTheBurstAgain() {
        // Given
        assertThat(take("a", 10)).isZero();
        assertThat(take("a", 5)).isEqualTo(SECONDS.toNanos(5));

        // When
        nowNs += SECONDS.toNanos(15);

        // Then
        assertThat(take("a", 10)).isZero();
        assertThat(take("b", 11)).isEqualTo(SECONDS.toNanos(1));
    }

    @Test
    void noMoreDebtThanWantedIsRemembered() {
        // When
        spent.take("a", SECONDS.toNanos(500), BURST_NS, SECONDS.toNanos(1), nowNs);

        // Then
        assertThat(spent.waitNs("a", BURST_NS, nowNs)).isEqualTo(SECONDS.toNanos(1));
        assertThat(spent.take("a", SECONDS.toNanos(500), BURST_NS, SECONDS.toNanos(1), nowNs))
                .isEqualTo(SECONDS.toNanos(1));
    }

    @Test
    void keysWithoutDebtTakeNoMemory() {
        // When
        for (int i = 0; i < 100_000; i++) {
            take("client " + i, 1);
            nowNs += SECONDS.toNanos(1) / 100;
        }

        // Then
        assertThat(spent.size()).isLessThan(2_000);
    }
}
