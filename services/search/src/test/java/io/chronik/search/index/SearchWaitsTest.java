package io.chronik.search.index;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SearchWaitsTest {
    private final SearchWaits waits = new SearchWaits();

    @Test
    void searchWaitsForARoundThatStartsAfterIt() {
        assertThat(waits.startRound(0)).isFalse();
        long ticket = waits.request(1);
        waits.endRound(true, 2);
        assertThat(waits.isServed(ticket)).isFalse();
        assertThat(waits.isAwaited()).isTrue();

        assertThat(waits.startRound(2)).isTrue();
        waits.endRound(true, 3);

        assertThat(waits.isServed(ticket)).isTrue();
    }

    @Test
    void searchDoesNotWaitForAnIndexerThatIsBehind() {
        waits.startRound(0);

        assertThat(waits.deadlineMs(9_000)).isLessThan(9_000);
    }

    @Test
    void searchesOfAQuietTopicAlwaysWait() {
        for (long nowMs = 0; nowMs < 10_000; nowMs += 20)
            assertThat(search(nowMs, false)).isTrue();
    }

    @Test
    void underSteadyLoadSearchesAcceptARecentViewButNoOldOne() {
        long nowMs = 0;
        while (nowMs < 5_000 && search(nowMs, true)) nowMs += 20;

        assertThat(nowMs).isBetween(1_000L, 2_000L);
        assertThat(waits.startRound(nowMs)).isTrue();
        waits.endRound(true, nowMs);
        assertThat(search(nowMs + SearchWaits.MAX_AGE_MS + 1, true)).isTrue();
    }

    /// Returns whether the search had to wait, which takes 20 ms.
    private boolean search(long nowMs, boolean hasNewRecords) {
        if (waits.isServed(waits.request(nowMs))) return false;
        waits.startRound(nowMs);
        waits.endRound(hasNewRecords, nowMs + 20);
        waits.onWaited(nowMs, nowMs + 20);
        return true;
    }
}
