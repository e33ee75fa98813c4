package io.chronik.server.scrub;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.protocol.scrub.ScrubStatus.Damage;
import org.junit.jupiter.api.Test;

class DisputedRangesTest {
    @Test
    void aPartitionWithManyDisputesHidesNoOffsetAndNoOtherPartition() {
        DisputedRanges ranges = new DisputedRanges();

        for (int partition = 0; partition < 2; partition++)
            for (int offset = 0; offset < 500; offset++) ranges.add(1, "orders", partition, offset, offset);

        assertThat(ranges.all())
                .hasSize(101)
                .endsWith(
                        new Damage(1, "orders", 0, 99, 499, Damage.DISPUTED),
                        new Damage(1, "orders", 1, 0, 499, Damage.DISPUTED));
    }
}
