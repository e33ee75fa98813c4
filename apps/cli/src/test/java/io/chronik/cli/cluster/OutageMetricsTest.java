package io.chronik.cli.cluster;

import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.FindingKind;
import io.chronik.cli.Chronik;
import io.chronik.server.TestCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The metrics agree with `chronik health` while nodes are missing.
@Tag("slow")
class OutageMetricsTest {
    @Test
    void aControllerAndAnObserverWithoutAMajorityReportOnlyOnThemselves(@TempDir Path directory) {
        try (TestCluster cluster = TestCluster.unstarted(directory, 4, "chronik.metadata.voters=3")) {
            // Given three voters and an observer
            String voters = cluster.voters().substring(0, cluster.voters().lastIndexOf(','));
            for (int id = 1; id <= 3; id++) cluster.set(id, "controller.quorum.voters=" + voters);
            cluster.set(4, "controller.quorum.bootstrap.servers=" + cluster.internalAddress(1));
            cluster.start(1, 2, 3).start(4).createTopic("orders", 4, Map.of());
            int controller = controller(cluster);
            int[] others = IntStream.of(1, 2, 3).filter(id -> id != controller).toArray();

            // When
            cluster.stop(others);

            // Then
            for (int id : List.of(controller, 4)) {
                eventually(() -> assertThat(scrape(cluster, id))
                        .contains(
                                "chronik_quorum_connected 0.0",
                                "kafka_controller_kafkacontroller_activecontrollercount 0.0",
                                "kafka_server_raftmetrics_current_leader -1.0",
                                "chronik_disk_free_bytes",
                                "chronik_memory_used_bytes",
                                "kafka_server_brokertopicmetrics_bytesin_total")
                        .doesNotContain(
                                "kafka_broker",
                                "kafka_topic_",
                                "kafka_cluster_",
                                "offlinepartitionscount",
                                "underreplicatedpartitions",
                                "leadercount",
                                "maxlag",
                                "chronik_balancer_",
                                "chronik_cluster_",
                                "chronik_health_"));
            }
            eventually(() -> assertThat(health(cluster, controller)).contains("cut off from the metadata quorum"));
            cluster.start(others);
            for (int id : List.of(controller, 4))
                eventually(() ->
                        assertThat(scrape(cluster, id)).contains("chronik_quorum_connected 1.0", "kafka_brokers 4.0"));
        }
    }

    @Test
    void everyNodeCountsWhatHealthPrints(@TempDir Path directory) {
        try (TestCluster cluster = new TestCluster(directory, 3)) {
            // Given
            cluster.createTopic("strict", 2, Map.of("min.insync.replicas", "3"));
            cluster.createTopic("usual", 3, Map.of("min.insync.replicas", "2"));
            cluster.createTopic(new NewTopic("single", Map.of(0, List.of(1), 1, List.of(3)))
                    .configs(Map.of("min.insync.replicas", "2")));
            cluster.context(1).node().health().add(FindingKind.LINK, () -> List.of("one", "two"));

            // When
            cluster.stop(3);

            // Then
            eventually(() -> {
                String health = health(cluster, 1);
                assertThat(health)
                        .containsPattern("OFFLINE +1\n")
                        .contains("node 3 is fenced", "strict-1", "node 1: two");
                for (String line : List.of("OFFLINE", "UNDER-MIN-ISR", "UNDER-REPLICATED")) {
                    String sample = "chronik_cluster_faults{kind=\"%s\"} %s.0"
                            .formatted(
                                    line.toLowerCase(Locale.ROOT).replace('-', '_'),
                                    health.replaceFirst("(?s).*" + line + " +(\\d+).*", "$1"));
                    for (int id : List.of(1, 2)) assertThat(scrape(cluster, id)).contains(sample);
                }
                assertThat(scrape(cluster, 1))
                        .contains(
                                "chronik_cluster_node_faults{kind=\"fenced\",node_id=\"3\"} 1.0",
                                "chronik_cluster_node_faults{kind=\"under_replicated\",node_id=\"3\"}",
                                "chronik_health_findings{kind=\"link\"} 2.0",
                                "chronik_health_findings{kind=\"queue\"} 0.0");
            });
        }
    }

    private static int controller(TestCluster cluster) {
        return Awaitility.await()
                .until(() -> cluster.context(1).cluster().metadata().controllerId(), id -> id > 0);
    }

    private static String scrape(TestCluster cluster, int id) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        cluster.context(id).node().metrics().scrape().writeTo(out);
        return out.toString(StandardCharsets.UTF_8);
    }

    private static String health(TestCluster cluster, int id) {
        String[] words = {"health", "--timeout", "2", "-b", cluster.address(id)};
        StringWriter out = new StringWriter();
        Chronik.commandLine(words)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(words);
        return out.toString();
    }
}
