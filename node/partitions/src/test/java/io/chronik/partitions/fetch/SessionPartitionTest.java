package io.chronik.partitions.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.lane.VirtualTime;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SessionPartitionTest {
    private static final FetchTarget START = new FetchTarget(0, 0, 1_000, -1, -1);

    private final SessionPartition partition = new SessionPartition(
            new SessionTopic("orders", Uuid.ZERO_UUID, false), START, new SessionChanges(new VirtualTime().lane()));

    @BeforeEach
    void skipEmptyBatches() {
        partition.onEmpty(START, 0, 5);
    }

    @Test
    void aReadGoesOnBehindEmptyBatchesUntilItHasRecords() {
        assertThat(partition.readOffset(START, 0, 8)).isEqualTo(5);

        partition.onRead();

        assertThat(partition.readOffset(START, 0, 8)).isZero();
    }

    @Test
    void aTopicThatIsCreatedAgainIsReadFromItsStart() {
        partition.unsubscribe();

        assertThat(partition.readOffset(START, 0, 8)).isZero();
    }
}
