package io.chronik.queues.status;

import static io.chronik.queues.partition.SharePartitionStatus.Stall.BACKING_OFF;
import static io.chronik.queues.partition.SharePartitionStatus.Stall.PARKED_LIMIT;
import static io.chronik.queues.partition.SharePartitionStatus.Stall.STATE_WRITES;
import static io.chronik.queues.partition.SharePartitionStatus.Stall.WINDOW_FULL;
import static io.chronik.queues.status.Statuses.stalled;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StallsTest {
    @Test
    void aFullWindowIsAStallOnlyIfNothingInItCanBeFetched() {
        assertThat(StatusView.stall(stalled("g", WINDOW_FULL, 2_500, 500))).isEmpty();
        assertThat(StatusView.stall(stalled("g", WINDOW_FULL, 500, 500)))
                .hasValueSatisfying(stall -> assertThat(stall.message()).contains("2000", "max.poll.records"));
    }

    @Test
    void slowOrFailingConsumersDoNotDegradeTheCluster() {
        assertThat(QueueFindings.of(List.of(stalled("a", WINDOW_FULL, 5, 5), stalled("b", BACKING_OFF, 5, 5))))
                .isEmpty();
    }

    @Test
    void aGroupHasOneFindingOfOneLine() {
        var partition = stalled("two\nlines", PARKED_LIMIT, 5, 5);

        assertThat(QueueFindings.of(List.of(partition, partition)))
                .singleElement()
                .asString()
                .startsWith("share group two lines is stalled in 2 partitions, such as orders-3: ");
    }

    @Test
    void findingsAreBounded() {
        var partitions = IntStream.range(0, 50)
                .mapToObj(i -> stalled("g" + i, STATE_WRITES, 5, 5))
                .toList();

        assertThat(QueueFindings.of(partitions)).hasSize(11).endsWith("40 more share groups are stalled");
    }
}
