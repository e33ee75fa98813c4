package io.chronik.server.scrub;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ScrubStateTest {
    private static final long DAY_MS = 86_400_000;

    @Test
    void theIntervalCountsFromTheLastStart() {
        ScrubState state = ScrubState.NONE.started(10, DAY_MS).completed(3 * DAY_MS);

        assertThat(state.isDue(7 * DAY_MS, 10, DAY_MS, 8 * DAY_MS - 1)).isFalse();
        assertThat(state.isDue(7 * DAY_MS, 10, DAY_MS, 8 * DAY_MS)).isTrue();
        assertThat(state.isDue(-1, 10, DAY_MS, 8 * DAY_MS)).isFalse();
    }

    @Test
    void aClockThatWasAheadDoesNotPutScrubsOff() {
        assertThat(ScrubState.NONE
                        .started(10, 400 * DAY_MS)
                        .completed(400 * DAY_MS)
                        .isDue(DAY_MS, 10, DAY_MS, DAY_MS))
                .isTrue();
    }

    @Test
    void anInterruptedScrubResumesSomeTimeAfterTheRestart() {
        ScrubState before = ScrubState.NONE.started(10, DAY_MS).at("id-3", 42);

        ScrubState after = ScrubState.of(before.lines());

        assertThat(after).isEqualTo(before);
        assertThat(after.isDue(7 * DAY_MS, 10, 1_000, 2 * DAY_MS)).isFalse();
        assertThat(after.isDue(7 * DAY_MS, 10, 600_000, 2 * DAY_MS)).isTrue();
    }

    @Test
    void aScrubOfAnEarlierReleaseIsRepeatedOnceTheUpgradeIsFinalized() {
        ScrubState stored = ScrubState.of(List.of("version 1", "1000", "2000", "false", "", "0"));

        assertThat(stored.isDue(7 * DAY_MS, 9, DAY_MS, DAY_MS)).isFalse();
        assertThat(stored.isDue(7 * DAY_MS, 10, DAY_MS, DAY_MS)).isTrue();
    }
}
