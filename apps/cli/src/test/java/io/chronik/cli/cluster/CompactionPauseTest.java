package io.chronik.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.server.TestCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class CompactionPauseTest {
    private static final String PAUSE = "log.cleaner.backoff.ms";

    @Test
    void aShorterPauseEndsTheCurrentOne(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 1, PAUSE + "=" + Long.MAX_VALUE);
                var producer = cluster.producer(Map.of())) {
            // Given
            cluster.createTopic("keys", 1, Map.of("cleanup.policy", "compact", "segment.ms", "1"));
            producer.send(new ProducerRecord<>("keys", "key", "value")).get();

            // When
            var shorten = new AlterConfigOp(new ConfigEntry(PAUSE, "20"), AlterConfigOp.OpType.SET);
            cluster.admin()
                    .incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(shorten)))
                    .all()
                    .get();

            // Then
            TestCluster.eventually(
                    () -> assertThat(cluster.context(1).cluster().replicas().all())
                            .filteredOn(replica -> replica.id().topic().equals("keys"))
                            .extracting(replica -> replica.view().log().cleanEndOffset())
                            .containsExactly(1L));
        }
    }
}
