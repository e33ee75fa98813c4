package io.chronik.quorum.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.lane.VirtualTime;
import io.chronik.host.liveness.LoadMonitor;
import java.util.List;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.junit.jupiter.api.Test;

class RaftTimeTest {
    private static final long SKIPPED_MS = 3_600_000;

    private final VirtualTime time = new VirtualTime();
    private final LoadMonitor load = new LoadMonitor(time.lane(), () -> 0, 2_000);
    private final RaftTime raftTime = new RaftTime(load.loadAware(), time::nowMs);
    private final long startMs = raftTime.milliseconds();

    RaftTimeTest() {
        load.start();
        time.settle();
        time.pause(SKIPPED_MS + 250);
    }

    @Test
    void theClientDoesNotSeeAPause() {
        assertThat(raftTime.milliseconds()).isEqualTo(startMs + 250);
    }

    @Test
    void clientsAreToldTheWallClock() {
        // Given
        long beforeMs = System.currentTimeMillis();
        ReplicaState voter = new ReplicaState()
                .setLastFetchTimestamp(raftTime.milliseconds())
                .setLastCaughtUpTimestamp(-1);
        var response = new DescribeQuorumResponseData()
                .setTopics(List.of(new DescribeQuorumResponseData.TopicData()
                        .setPartitions(List.of(
                                new DescribeQuorumResponseData.PartitionData().setCurrentVoters(List.of(voter))))));

        // When
        var _ = raftTime.withWallClock(response);

        // Then
        assertThat(voter.lastFetchTimestamp()).isBetween(beforeMs, System.currentTimeMillis());
        assertThat(voter.lastCaughtUpTimestamp()).isEqualTo(-1);
    }
}
