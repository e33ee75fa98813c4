package io.chronik.it.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import io.chronik.it.node.LocalNodes;
import io.chronik.it.node.Node;
import io.chronik.server.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Every data directory that a release has written opens with all its records, configs, committed offsets, users
/// and ACLs, and accepts new writes. `released/RELEASE/NAME.tar.zst` has the directories, and `NAME.txt` what
/// clients read from them at the time. For a new sample, `-Dit.released.rewrite=DIRECTORY` writes that text.
@Tag("essential")
class ReleasedDataTest {
    @TempDir
    Path directory;

    static Stream<String> samples() throws IOException {
        return Samples.endingWith(".tar.zst").stream()
                .map(name -> name.replace(".tar.zst", ""))
                .filter(name -> !name.endsWith("features"));
    }

    @ParameterizedTest
    @MethodSource("samples")
    void whatAReleaseHasWrittenIsAllThereAndGoesOn(String sample) throws IOException {
        // Given
        Samples.unpack(sample, directory);
        try (var _ = new FixedPlaces();
                TestCluster cluster = nodesOfTheSample()) {
            // When
            Node node = new LocalNodes(cluster.start());

            // Then
            List<String> contents = ClusterContents.of(node);
            String rewrite = System.getProperty("it.released.rewrite");
            if (rewrite != null) Files.write(Path.of(rewrite, sample + ".txt"), contents);
            assertThat(contents).isEqualTo(Files.readAllLines(Samples.DIRECTORY.resolve(sample + ".txt")));
            try (var producer = Clients.producer(node)) {
                long end = Clients.get(producer.send(new ProducerRecord<>("orders", 0, "after", "after")))
                        .offset();
                assertThat(contents).anyMatch(line -> line.startsWith("partition orders-0 end=" + end + " "));
            }
        }
    }

    /// One node for a directory `d`, and three for `d1` to `d3`.
    private TestCluster nodesOfTheSample() {
        boolean isSingle = Files.exists(directory.resolve("d"));
        TestCluster cluster = TestCluster.unstarted(directory, isSingle ? 1 : 3);
        Samples.SETTINGS.forEach((name, value) -> cluster.set(name + "=" + value));
        if (isSingle) return cluster.set("log.dirs=" + directory.resolve("d"));
        for (int id = 1; id <= 3; id++) {
            cluster.set(
                    id,
                    "log.dirs=" + directory.resolve("d" + id),
                    "listeners=PLAINTEXT://127.0.0.1:" + FixedPlaces.port(id),
                    "chronik.internal.listener=127.0.0.1:" + (FixedPlaces.port(id) + 1),
                    "controller.quorum.voters=" + FixedPlaces.VOTERS);
        }
        return cluster;
    }
}
