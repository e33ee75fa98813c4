package io.chronik.bench.machine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AffinityTest {
    @Test
    void readsTheKernelsListOfCores() {
        assertThat(Affinity.parse("\t0-2,5,8-9")).containsExactly(0, 1, 2, 5, 8, 9);
        assertThat(Affinity.parse("3")).containsExactly(3);
    }
}
