package io.chronik.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.load.Produced;
import io.chronik.it.node.Clients;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Nodes that restart with an empty disk, an outdated one, or that of another node.
class ReplacedDiskTest extends ClusterTestBase {
    @Override
    protected boolean isShared() {
        return true;
    }

    @Test
    void founderWithoutDiskJoins() {
        String topic = cluster.createTopic("kept", 3, 3);
        Produced produced = new Produced(topic, 3).add(cluster, 300);
        String clusterId = clusterId(cluster);

        // When: the one that made the cluster comes back with nothing
        cluster.node(1).kill();
        TempDirs.delete(cluster.node(1).dataDir());
        cluster.start();

        // Then
        cluster.awaitHealthy(3);
        assertThat(clusterId(cluster)).isEqualTo(clusterId);
        produced.assertAllThere(cluster);
        MetadataDigests.assertEqual(cluster);
    }

    @Test
    void emptyDisk() {
        String topic = cluster.createTopic("refilled", 3, 3);
        Produced produced = new Produced(topic, 3).add(cluster, 300);
        cluster.node(3).terminate();
        TempDirs.delete(cluster.node(3).dataDir());

        // When
        cluster.start();
        cluster.awaitHealthy(3);

        // Then: what it has now is all there is
        cluster.node(1).kill();
        cluster.node(2).kill();
        cluster.start();
        produced.assertAllThere(cluster);
    }

    @Test
    void olderDisk() {
        String topic = cluster.createTopic("older", 3, 3);
        Produced produced = new Produced(topic, 3).add(cluster, 300);
        Path old = cluster.directory().resolve("old-data");
        cluster.node(3).terminate();
        copy(cluster.node(3).dataDir(), old);
        cluster.start();
        cluster.awaitHealthy(3);
        cluster.createTopic("later", 1, 3);
        produced.add(cluster, 300);

        // When: a copy from before comes back in the place of its disk
        cluster.node(3).kill();
        TempDirs.delete(cluster.node(3).dataDir());
        copy(old, cluster.node(3).dataDir());
        cluster.start();
        cluster.awaitHealthy(3);

        // Then
        produced.add(cluster, 300);
        produced.assertAllThere(cluster);
        MetadataDigests.assertEqual(cluster);
    }

    @Test
    void anotherNodesDisk() {
        cluster.node(2).terminate();
        cluster.node(3).terminate();
        TempDirs.delete(cluster.node(3).dataDir());
        copy(cluster.node(2).dataDir(), cluster.node(3).dataDir());

        // When
        var _ = cluster.node(3).launch();
        int exitCode = cluster.node(3).awaitExit(Duration.ofSeconds(30));

        // Then
        assertThat(exitCode).isEqualTo(1);
        assertThat(cluster.node(3).tail()).contains("node 2");

        // Room for the next test.
        TempDirs.delete(cluster.node(3).dataDir());
    }

    private static String clusterId(ClusterProcess cluster) {
        return Clients.get(cluster.admin().describeCluster().clusterId());
    }

    private static void copy(Path from, Path to) {
        try (Stream<Path> walk = Files.walk(from)) {
            for (Path source : walk.toList()) {
                Path target = to.resolve(from.relativize(source));
                if (Files.isDirectory(source)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(source, target);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
