package io.chronik.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.log.space.DiskSpace;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.junit.jupiter.api.Test;

class HealthMetricsTest {
    @Test
    void aVoterThatLagsOrHasAnotherDirectoryCannotVote() {
        var quorum = new DescribeQuorumResponseData.PartitionData()
                .setLeaderId(1)
                .setCurrentVoters(List.of(replica(1, 9_000), replica(2, 4_000), replica(3, 3_999), replica(4, 8_000)))
                .setObservers(List.of(replica(4, 9_000)));
        var response = new DescribeQuorumResponseData()
                .setTopics(List.of(new DescribeQuorumResponseData.TopicData().setPartitions(List.of(quorum))));

        assertThat(HealthMetrics.failingVotersIn(response)).containsExactly(3, 4);
    }

    @Test
    void aFeatureOfACutOffNodeKeepsOnlyItsCountersAndLocalGauges() {
        MetricFamilies families = new MetricFamilies(true);

        families.addAllOrNone(own -> {
            own.gauge("lag", "").add(1);
            own.info("leader", "").add(1);
            own.localGauge("memory", "").add(1);
            own.counter("requests", "").add(1);
        });

        assertThat(families.build())
                .map(metric -> metric.getMetadata().getName())
                .containsExactly("memory", "requests");
    }

    @Test
    void aStalledDiskHasNoSamplesAndDoesNotBlockTheScrape() {
        CompletableFuture<DiskSpace.Usage> stalled = new CompletableFuture<>();
        MetricFamilies families = new MetricFamilies();

        new DiskSpaceMetrics(stalled::join).collect(families);
        stalled.complete(new DiskSpace.Usage(1, 2));

        assertThat(families.build()).isEmpty();
    }

    private static DescribeQuorumResponseData.ReplicaState replica(int id, long caughtUpMs) {
        return new DescribeQuorumResponseData.ReplicaState().setReplicaId(id).setLastCaughtUpTimestamp(caughtUpMs);
    }
}
