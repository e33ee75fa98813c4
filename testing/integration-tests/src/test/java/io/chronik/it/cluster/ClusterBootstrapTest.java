package io.chronik.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.load.Produced;
import io.chronik.it.cluster.network.LoopbackNetwork;
import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.wire.RawKafka;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Bootstrapping a cluster, and adding nodes to it.
@Tag("cluster")
@Order(3) // One of the longest.
class ClusterBootstrapTest {

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @Test
    void threeFreshNodes() {
        try (ClusterProcess cluster = ClusterProcess.of(3, directory)) {
            long startNs = System.nanoTime();
            cluster.start();
            long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
            System.out.println("cluster: three fresh nodes serve after " + tookMs + " ms");
            cluster.awaitHealthy(3);
            String topic = cluster.createTopic("fresh", 6, 3);
            new Produced(topic, 6).add(cluster, 600).assertAllThere(cluster);
            MetadataDigests.assertEqual(cluster);
        }
    }

    @Test
    void theFounderMayDieAsSoonAsAllServe() {
        try (ClusterProcess cluster = ClusterProcess.of(3, directory)) {
            cluster.start();
            cluster.node(1).kill();
            ClusterProcess.await("a controller that counts the founder out")
                    .untilAsserted(() -> assertThat(cluster.active()).containsExactly(2, 3));
            String topic = cluster.createTopic("without-founder", 6, 2);
            new Produced(topic, 6).add(cluster, 60).assertAllThere(cluster);
            cluster.start();
            cluster.awaitHealthy(3);
        }
    }

    @Test
    void aSingleNodeGrows() {
        // Given: a node that knows of no cluster, with data and a group
        NodeProcess first = Nodes.quick(NodeProcess.in(directory.resolve("node-1")));
        try (ClusterProcess cluster = ClusterProcess.growing(directory, first)) {
            first.start();
            String topic;
            try (RawKafka kafka = cluster.raw(1)) {
                topic = kafka.createTopic("alone", 2).name();
            }
            Produced produced = new Produced(topic, 2).add(cluster, 100);
            try (var consumer = Clients.consumer(cluster, "group.id", "g")) {
                consumer.subscribe(List.of(topic));
                assertThat(Clients.poll(consumer, 100)).hasSize(100);
                consumer.commitSync();
            }

            // When
            cluster.join(2, 1).start();
            cluster.join(3, 1).start();

            // Then
            cluster.awaitHealthy(3);
            produced.assertAllThere(cluster);
            ClusterProcess.await("three replicas of the groups' offsets")
                    .untilAsserted(() -> assertThat(
                                    cluster.partition("__consumer_offsets", 0).isr())
                            .hasSize(3));
            String wide = cluster.createTopic("wide", 3, 3);
            new Produced(wide, 3).add(cluster, 30).assertAllThere(cluster);
        }
    }

    @Test
    void joinByAnyMember() {
        try (ClusterProcess cluster = ClusterProcess.of(3, directory)) {
            cluster.start();
            cluster.awaitHealthy(3);
            cluster.join(4, 3).start();
            cluster.awaitHealthy(3);
            assertThat(cluster.active()).containsExactly(1, 2, 3, 4);
            cluster.createTopic("four", 4, 4);
        }
    }

    @Test
    void ipv6() {
        try (ClusterProcess cluster = ClusterProcess.of(3, directory, new LoopbackNetwork("::1"), node -> {})) {
            cluster.start();
            cluster.awaitHealthy(3);
            String topic = cluster.createTopic("six", 3, 3);
            new Produced(topic, 3).add(cluster, 30).assertAllThere(cluster);
        }
    }

    @Test
    void hostNames() {
        try (ClusterProcess cluster = ClusterProcess.of(3, directory, new LoopbackNetwork("localhost"), node -> {})) {
            cluster.start();
            cluster.awaitHealthy(3);
            String topic = cluster.createTopic("named", 3, 3);
            new Produced(topic, 3).add(cluster, 30).assertAllThere(cluster);
        }
    }
}
