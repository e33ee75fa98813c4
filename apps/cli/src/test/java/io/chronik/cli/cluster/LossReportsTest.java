package io.chronik.cli.cluster;

import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.recovery.Loss;
import io.chronik.server.TestCluster;
import io.chronik.server.recovery.LossReports;
import io.chronik.server.recovery.OffsetRewinds;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LossReportsTest {
    @Test
    void aLaterLeaderReportsTheElectionOfAWinnerThatHasDied(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 1)) {
            // Given an election at offset 3, whose winner has taken records and reported nothing
            cluster.createTopic("orders", 1, Map.of());
            produce(cluster, 3);
            restart(cluster);
            produce(cluster, 7);
            var topic = cluster.context(1).image().topic("orders").orElseThrow();
            Uuid id = topic.id();
            int epoch = topic.partitions().getFirst().leaderEpoch();
            new LossReports(cluster.context(1).cluster())
                    .await(new Loss(Loss.Cause.UNCLEAN_ELECTION, 0, 1_000, id, 0, epoch, 0, Loss.UNREPORTED));

            // When
            restart(cluster);

            // Then
            eventually(() -> assertThat(
                            OffsetRewinds.validOffset(cluster.context(1).image(), id, 0, 8, 999))
                    .isEqualTo(3));
            assertThat(OffsetRewinds.validOffset(cluster.context(1).image(), id, 0, 8, 1_001))
                    .as("a commit since the election")
                    .isEqualTo(8);
        }
    }

    private static void restart(TestCluster cluster) {
        cluster.stop();
        cluster.start();
    }

    private static void produce(TestCluster cluster, int count) throws InterruptedException, ExecutionException {
        try (var producer = cluster.producer(Map.of())) {
            for (int i = 0; i < count; i++)
                producer.send(new ProducerRecord<>("orders", "value")).get();
        }
    }
}
