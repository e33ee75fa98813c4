package io.chronik.server.scrub;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.server.scrub.DisputedRanges.Range;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class DisputedRangesTest {
    private final DisputedRanges ranges = new DisputedRanges(_ -> true);

    private static TopicIdPartition orders(int partition) {
        return new TopicIdPartition(new Uuid(5, 5), partition, "orders");
    }

    @Test
    void aPartitionWithManyDisputesHidesNoOffsetAndNoOtherPartition() {
        for (int partition = 0; partition < 2; partition++)
            for (int offset = 0; offset < 500; offset++) ranges.add(orders(partition), offset, offset);

        assertThat(ranges.all()).hasSize(101).endsWith(new Range(orders(0), 99, 499), new Range(orders(1), 0, 499));
    }

    @Test
    void aDisputeOutlastsARestartAndEveryPassThatDoesNotCompareItsPartition() {
        for (int partition = 0; partition < 3; partition++) ranges.add(orders(partition), 3, 4);
        DisputedRanges restarted = new DisputedRanges(id -> id.partition() < 2);
        restarted.load(ranges.lines());

        restarted.beginPass();
        restarted.onCompared(orders(0));
        restarted.beginPass();

        assertThat(restarted.all()).containsExactly(new Range(orders(1), 3, 4));
        assertThat(restarted.lines()).hasSize(1);
    }
}
