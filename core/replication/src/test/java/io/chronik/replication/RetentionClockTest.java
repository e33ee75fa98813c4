package io.chronik.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RetentionClockTest {
    private static final long YEAR_MS = 365L * 24 * 3_600_000;
    private static final long BEGIN_MS = 50 * YEAR_MS;

    private final RetentionClock time = new RetentionClock(BEGIN_MS, 0);

    @Test
    void isTheWallClocks() {
        assertThat(time.at(BEGIN_MS + 5_000, 5_000)).isEqualTo(BEGIN_MS + 5_000);
        assertThat(time.at(BEGIN_MS + 40_000, 10_000)).isEqualTo(BEGIN_MS + 40_000);
    }

    @Test
    void goesOnAsBeforeWhileTheClockIsAYearAhead() {
        assertThat(time.at(BEGIN_MS + YEAR_MS, 1_000)).isEqualTo(BEGIN_MS + 1_000);
        assertThat(time.at(BEGIN_MS + YEAR_MS + 60_000, 61_000)).isEqualTo(BEGIN_MS + 61_000);
        assertThat(time.at(BEGIN_MS + 62_000, 62_000)).isEqualTo(BEGIN_MS + 62_000);
    }

    @Test
    void acceptsAJumpAheadThatLasts() {
        // Given
        time.at(BEGIN_MS + YEAR_MS, 0);

        // When
        long now = time.at(BEGIN_MS + YEAR_MS + RetentionClock.DOUBT_MS, RetentionClock.DOUBT_MS);

        // Then
        assertThat(now).isEqualTo(BEGIN_MS + YEAR_MS + RetentionClock.DOUBT_MS);
    }

    @Test
    void doubtsASecondJumpAsLongAsTheFirst() {
        // Given
        time.at(BEGIN_MS + YEAR_MS, 0);
        time.at(BEGIN_MS + RetentionClock.DOUBT_MS, RetentionClock.DOUBT_MS);

        // When
        long now = time.at(BEGIN_MS + YEAR_MS, 2 * RetentionClock.DOUBT_MS);

        // Then
        assertThat(now).isEqualTo(BEGIN_MS + 2 * RetentionClock.DOUBT_MS);
    }

    @Test
    void goesBackWithTheClock() {
        assertThat(time.at(BEGIN_MS - YEAR_MS, 1_000)).isEqualTo(BEGIN_MS - YEAR_MS);
    }
}
