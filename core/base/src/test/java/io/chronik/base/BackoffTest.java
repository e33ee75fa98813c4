package io.chronik.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackoffTest {

    @Test
    void delaysDoubleUpToTheMaximum() {
        assertThat(IntStream.range(0, 5).mapToLong(new Backoff(50, 301)::afterFailures))
                .containsExactly(50L, 100L, 200L, 301L, 301L);
    }

    @Test
    void theMaximumHoldsWhateverTheOtherFiguresAre() {
        assertThat(new Backoff(50, 10).after(0)).isEqualTo(10);
        assertThat(new Backoff(1, Long.MAX_VALUE).afterFailures(Integer.MAX_VALUE))
                .isEqualTo(Long.MAX_VALUE);
    }
}
