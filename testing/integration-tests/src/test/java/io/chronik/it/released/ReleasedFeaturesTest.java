package io.chronik.it.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Cli;
import io.chronik.it.node.LocalNodes;
import io.chronik.it.node.NodeProcess;
import io.chronik.net.TestPorts;
import io.chronik.server.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The stored state of a release's features is still readable: schemas, a queue, the trash, tiers, a backup, Parquet
/// copies, a search index and Iceberg tables. `released/RELEASE/features.tar.zst` has a killed node's directory and its
/// object store, and `features.json` what clients read from them at the time.
@Tag("essential")
class ReleasedFeaturesTest {
    private static final String NEWEST = "1145487/features";

    static Stream<String> samples() throws IOException {
        return Samples.endingWith("features.json").stream().map(name -> name.replace(".json", ""));
    }

    /// Nothing may expire, however old the sample is.
    private static Map<String, String> settings(Path directory) {
        return Map.of(
                "chronik.storage.url", store(directory),
                "chronik.backup.enable", "true",
                "log.retention.ms", "-1",
                "chronik.trash.retention.ms", "3000000000000",
                "offsets.retention.minutes", "50000000",
                "chronik.sql.nice", "0",
                "chronik.search.nice", "0");
    }

    private static String store(Path directory) {
        return "file://" + directory.resolve("store");
    }

    static Stream<String> earlierSamples() throws IOException {
        return samples().filter(sample -> !sample.equals(NEWEST));
    }

    @Test
    void theDirectoryOfAKilledNodeOpensWithAllFeatures() throws Exception {
        assertOpens(NEWEST);
    }

    @ParameterizedTest
    @MethodSource("earlierSamples")
    @Tag("slow")
    void thatOfAnEarlierReleaseOpensToo(String sample) throws Exception {
        assertOpens(sample);
    }

    private static void assertOpens(String sample) throws Exception {
        try (FixedPlaces places = new FixedPlaces()) {
            // Given
            Path directory = places.emptyDirectory();
            Samples.unpack(sample, directory);
            String http = "127.0.0.1:" + TestPorts.reserve();
            try (TestCluster cluster = TestCluster.unstarted(
                    directory, 1, "log.dirs=" + directory.resolve("d"), "chronik.http.listener=" + http)) {
                settings(directory).forEach((name, value) -> cluster.set(name + "=" + value));

                // When
                FeatureContents contents = new FeatureContents(new LocalNodes(cluster.start()), http);

                // Then
                contents.assertEqualTo(sample);
                Cli.run(contents.node(), "topic", "restore", "gone").expectSuccess();
                assertThat(contents.values("gone")).isEqualTo("in the trash\n");
            }
        }
    }

    @ParameterizedTest
    @MethodSource("samples")
    @Tag("node")
    void itsBackupIsRestoredOntoAnEmptyDisk(String sample) throws Exception {
        try (FixedPlaces places = new FixedPlaces()) {
            // Given
            Path directory = places.emptyDirectory();
            Samples.unpack(sample, directory);
            try (NodeProcess node = NodeProcess.in(directory)) {
                settings(directory).forEach(node::set);

                // When
                node.arguments("--restore", store(directory)).start();

                // Then
                try {
                    new FeatureContents(node, node.httpAddress()).assertEqualTo(sample);
                } catch (UncheckedIOException noResponse) {
                    throw new AssertionError(
                            "the node did not respond:\n" + node.tail() + "\n" + node.threadDump(), noResponse);
                }
            }
        }
    }
}
