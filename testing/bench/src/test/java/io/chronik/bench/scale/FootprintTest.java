package io.chronik.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FootprintTest {
    private static final Footprint STEADY = new Footprint(30, 40, 200, 50);

    @Test
    void growthWithinTheTolerancesIsNoLeak() {
        assertThat(new Footprint(32, 48, 232, 52).leaksSince(STEADY)).isEmpty();
    }

    @Test
    void eachFigureBeyondItsToleranceIsALeak() {
        assertThat(new Footprint(32.1, 49, 233, 52.1).leaksSince(STEADY)).hasSize(4);
    }
}
