package io.chronik.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.load.Produced;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class UncleanStartTest {
    @Test
    void aReplicaThatHasLostRecordsWithoutATraceWaitsForItsPeer(@TempDir Path directory) throws IOException {
        try (ClusterProcess cluster = ClusterProcess.of(3, directory).start()) {
            // Given two replicas, so that the third node makes a majority with either
            cluster.awaitHealthy(3);
            String topic = cluster.createTopic("unclean", 1, 2, Map.of("min.insync.replicas", "2"));
            Produced produced = new Produced(topic, 1).add(cluster, 100);
            List<Integer> replicas = cluster.partition(topic, 0).replicas().stream()
                    .map(Node::id)
                    .toList();
            int bad = replicas.getFirst();
            cluster.suspend();
            cluster.ids().forEach(id -> cluster.node(id).kill());
            TempDirs.delete(cluster.partitionDirectory(bad, topic, 0));
            for (String file : List.of("high-watermarks", "commit-journal"))
                Files.deleteIfExists(cluster.node(bad).dataDir().resolve(file));

            // When
            cluster.start(cluster.others(replicas.getLast()));
            ClusterProcess.await("the replica in doubt")
                    .untilAsserted(() -> assertThat(cluster.partition(topic, 0).lastKnownElr())
                            .map(Node::id)
                            .containsExactly(bad));
            cluster.start();

            // Then
            cluster.awaitInSync(topic);
            produced.add(cluster, 1).assertAllThere(cluster);
        }
    }
}
