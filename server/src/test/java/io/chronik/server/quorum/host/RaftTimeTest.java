package io.chronik.server.quorum.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.server.lane.VirtualTime;
import io.chronik.server.liveness.LoadMonitor;
import java.util.List;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.junit.jupiter.api.Test;

class RaftTimeTest {
    private static final long SKIPPED_MS = 3_600_000;

    private final VirtualTime time = new VirtualTime();
    private final LoadMonitor load = new LoadMonitor(time.lane(), () -> 0, 2_000);
    private final RaftTime raftTime = new RaftTime(load.loadAware(), time::nowMs);

    RaftTimeTest() {
        load.start();
        time.settle();
        time.pause(SKIPPED_MS + 250);
    }

    @Test
    void theClientDoesNotSeeAPause() {
        long beforeMs = System.currentTimeMillis();

        assertThat(raftTime.milliseconds() + SKIPPED_MS).isBetween(beforeMs, System.currentTimeMillis());
    }

    @Test
    void clientsAreToldTheWallClock() {
        // Given
        ReplicaState voter = new ReplicaState().setLastFetchTimestamp(1_000).setLastCaughtUpTimestamp(-1);
        var response = new DescribeQuorumResponseData()
                .setTopics(List.of(new DescribeQuorumResponseData.TopicData()
                        .setPartitions(List.of(
                                new DescribeQuorumResponseData.PartitionData().setCurrentVoters(List.of(voter))))));

        // When
        var _ = raftTime.withWallClock(response);

        // Then
        assertThat(voter.lastFetchTimestamp()).isEqualTo(1_000 + SKIPPED_MS);
        assertThat(voter.lastCaughtUpTimestamp()).isEqualTo(-1);
    }
}
