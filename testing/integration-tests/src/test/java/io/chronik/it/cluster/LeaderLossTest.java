package io.chronik.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.load.AckClock;
import io.chronik.it.cluster.network.LoopbackNetwork;
import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Program;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The real cluster of `./check`. Its nodes are processes that the distribution's launcher starts, so it needs neither
/// the packages' runtime nor root, and it asserts nothing about time.
@Tag("essential")
class LeaderLossTest {
    private static final int RECORDS_IN_EACH_PHASE = 200;

    @Test
    void everyAcknowledgedRecordStaysAtItsOffsetWhenTheLeaderIsKilled(@TempDir Path directory) {
        try (ClusterProcess cluster = ClusterProcess.of(3, directory, new LoopbackNetwork(), LeaderLossTest::setUp)) {
            // Given
            cluster.start();
            String topic = cluster.createTopic("leader-loss", 1, 3);
            int leader = cluster.leaderOf(topic, 0);
            Map<Integer, Long> acknowledged;

            // When
            try (AckClock load = new AckClock(cluster, topic, 0)) {
                awaitMoreRecords(load);
                cluster.node(leader).kill();
                awaitMoreRecords(load);
                load.finish();
                assertThat(load.failure()).isNull();
                acknowledged = load.offsets();
            }

            // Then
            assertThat(records(cluster, topic)).isEqualTo(acknowledged);
            ClusterProcess.await("equal replicas")
                    .untilAsserted(() -> ReplicaFiles.assertIdentical(cluster, topic, 0, cluster.others(leader)));
        }
    }

    private static void setUp(NodeProcess node) {
        node.launcher(Program.distribution().resolve("bin/chronik"))
                .environment("CHRONIK_CLASS_ARCHIVE", "off")
                .environment("CHRONIK_HEAP_OPTS", "-Xmx256m")
                .environment("CHRONIK_OPTS", NodeProcess.QUICK_START)
                .set("chronik.sentinel.enable", "false")
                .set("min.insync.replicas", "2");
    }

    private static void awaitMoreRecords(AckClock load) {
        load.awaitAck();
        int before = load.offsets().size();
        ClusterProcess.await("more records").until(() -> load.offsets().size() >= before + RECORDS_IN_EACH_PHASE);
    }

    /// The offset of each record, by its number.
    private static Map<Integer, Long> records(ClusterProcess cluster, String topic) {
        Map<Integer, Long> offsets = new HashMap<>();
        try (var consumer = Clients.consumer(cluster, "fetch.max.wait.ms", 10)) {
            Clients.readAll(
                    consumer,
                    topic,
                    record -> assertThat(offsets.put(Integer.valueOf(record.value()), record.offset()))
                            .as("an earlier copy of record %s", record.value())
                            .isNull());
        }
        return offsets;
    }
}
