package io.chronik.quorum.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.junit.jupiter.api.Test;

class ElectionFloorTest {
    private final ElectionFloor floor = new ElectionFloor();

    private boolean admits(long endOffset, int lastEpoch) {
        var log = new VoteRequestData.PartitionData().setLastOffset(endOffset).setLastOffsetEpoch(lastEpoch);
        return floor.admits(
                new VoteRequestData().setTopics(List.of(new VoteRequestData.TopicData().setPartitions(List.of(log)))));
    }

    @Test
    void onlyALogThatCanHaveAllCommittedEntriesIsElected() {
        floor.raise(4, new OffsetAndEpoch(50, 3));
        floor.raise(2, new OffsetAndEpoch(20, 3));

        assertThat(admits(50, 3)).isTrue();
        assertThat(floor.obstacle()).isEmpty();
        assertThat(admits(49, 3)).isFalse();
        assertThat(admits(90, 2)).isFalse();
        assertThat(floor.obstacle().orElseThrow()).contains("node 4");
    }

    @Test
    void aNodeWithAnotherHistoryCannotStopARunningQuorum() {
        floor.end();
        floor.raise(4, new OffsetAndEpoch(50, 3));

        assertThat(admits(10, 1)).isTrue();
    }
}
