package io.chronik.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class DurationTextTest {
    @Test
    void lengthOfTimeHasAUnit() {
        assertThat(DurationText.parse("90s")).contains(Duration.ofSeconds(90));
        assertThat(DurationText.parse("250ms")).contains(Duration.ofMillis(250));
        assertThat(DurationText.parse("7d")).contains(Duration.ofDays(7));
        for (String none : new String[] {"", "5", "m", "-5m", "5 m", "1h30m", "99999999999s"}) {
            assertThat(DurationText.parse(none)).as(none).isEmpty();
        }
    }

    @Test
    void twoUnitsAreEnoughToRead() {
        assertThat(DurationText.text(Duration.ofMillis(900))).isEqualTo("0s");
        assertThat(DurationText.text(Duration.ofSeconds(133))).isEqualTo("2m13s");
        assertThat(DurationText.text(Duration.ofMinutes(185))).isEqualTo("3h5m");
        assertThat(DurationText.text(Duration.ofHours(98))).isEqualTo("4d2h");
    }
}
