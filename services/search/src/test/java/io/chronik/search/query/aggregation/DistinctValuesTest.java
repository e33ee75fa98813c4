package io.chronik.search.query.aggregation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import org.junit.jupiter.api.Test;

class DistinctValuesTest {
    @Test
    void countIsExactUpToAMillionAndCloseBeyond() {
        DistinctValues values = new DistinctValues(new LongCounts());
        for (int i = 0; i < 1_100_000; i++) values.add(i % 1_000_000);
        assertThat(values.count()).isEqualTo(1_000_000);
        assertThat(values.isEstimate()).isFalse();
        for (int i = 0; i < 2_000_000; i++) values.add(i);
        assertThat(values.count()).isCloseTo(2_000_000, withinPercentage(1.5));
        assertThat(values.isEstimate()).isTrue();
    }
}
