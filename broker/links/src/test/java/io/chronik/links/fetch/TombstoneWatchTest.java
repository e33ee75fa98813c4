package io.chronik.links.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TombstoneWatchTest {
    private final TombstoneWatch watch = new TombstoneWatch();

    @Test
    void neitherAGapNorALagAloneCostsAComparison() {
        assertThat(watch.needsComparison(true, () -> false)).isFalse();
        assertThat(watch.needsComparison(false, () -> true)).isFalse();
    }

    @Test
    void aLateMirrorIsComparedBeforeItsFirstGapAndWhenItHasCaughtUp() {
        assertThat(watch.needsComparison(true, () -> true)).isTrue();
        assertThat(watch.needsComparison(true, () -> true))
                .as("after a failed attempt")
                .isTrue();
        watch.onEqual();

        assertThat(watch.needsComparison(true, () -> true)).isFalse();
        assertThat(watch.needsComparison(false, () -> false)).isTrue();
        watch.onEqual();

        assertThat(watch.needsComparison(false, () -> false)).isFalse();
        assertThat(watch.needsComparison(true, () -> true)).isTrue();
    }
}
