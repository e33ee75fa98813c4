package io.chronik.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SpanTest {
    @Test
    void lengthOfTimeHasAUnit() {
        assertThat(Span.parse("90s")).contains(Duration.ofSeconds(90));
        assertThat(Span.parse("250ms")).contains(Duration.ofMillis(250));
        assertThat(Span.parse("7d")).contains(Duration.ofDays(7));
        for (String none : new String[] {"", "5", "m", "-5m", "5 m", "1h30m", "99999999999s"}) {
            assertThat(Span.parse(none)).as(none).isEmpty();
        }
    }

    @Test
    void twoUnitsAreEnoughToRead() {
        assertThat(Span.text(Duration.ofMillis(900))).isEqualTo("0s");
        assertThat(Span.text(Duration.ofSeconds(133))).isEqualTo("2m13s");
        assertThat(Span.text(Duration.ofMinutes(185))).isEqualTo("3h5m");
        assertThat(Span.text(Duration.ofHours(98))).isEqualTo("4d2h");
    }
}
