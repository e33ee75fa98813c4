package io.chronik.cli.cluster;

import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.replication.PartitionView;
import io.chronik.server.TestCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ReturningFollowerTest {
    @Test
    void itDropsWhatExceedsTheSizeLimitOnItsLeaderWithoutADispute(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 3, "log.retention.check.interval.ms=50");
                var producer = cluster.producer(Map.of())) {
            // Given
            cluster.createTopic(new NewTopic("events", Map.of(0, List.of(1, 2)))
                    .configs(Map.of("segment.bytes", "1048576", "retention.bytes", "1000000")));
            producer.send(new ProducerRecord<>("events", "first")).get();
            cluster.stop(2);
            for (int i = 0; i < 6; i++)
                producer.send(new ProducerRecord<>("events", "x".repeat(600_000)))
                        .get();
            eventually(() -> assertThat(view(cluster, 1).startOffset()).isEqualTo(5));

            // When
            cluster.start(2);

            // Then
            eventually(() -> assertThat(view(cluster, 2).highWatermark()).isEqualTo(7));
            assertThat(directory.resolve("node-2/quarantine")).isEmptyDirectory();
        }
    }

    private static PartitionView view(TestCluster cluster, int node) {
        var replicas = cluster.context(node).cluster().replicas().all();
        assertThat(replicas).hasSize(1);
        return replicas.iterator().next().view();
    }
}
