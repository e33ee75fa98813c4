package io.chronik.admin.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ThrottleTextTest {
    @Test
    void unitsAreDecimalOrBinary() {
        assertThat(List.of("1048576", "50MB", "50m", "10MiB/s", "1.5 GB/s", "0", "off"))
                .map(ThrottleText::parse)
                .containsExactly(1L << 20, 50_000_000L, 50_000_000L, 10L << 20, 1_500_000_000L, 0L, 0L);
    }

    @Test
    void anythingElseIsRejected() {
        for (String text : List.of("", "-1", "fast", "100Mbit", "1e9", "0.1", "999999999999999999GB"))
            assertThatIllegalArgumentException().as(text).isThrownBy(() -> ThrottleText.parse(text));
    }

    @Test
    void aPrintedRateReadsBackTheSame() {
        Random random = new Random(1);
        for (int i = 0; i < 1_000; i++) {
            long rate = random.nextLong(1_000) * Math.powExact(random.nextBoolean() ? 1_000L : 1_024L, i % 4);
            assertThat(ThrottleText.parse(ThrottleText.text(rate))).isEqualTo(rate);
        }
    }
}
