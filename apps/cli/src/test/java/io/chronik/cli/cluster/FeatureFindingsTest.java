package io.chronik.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.server.Node;
import io.chronik.server.TestCluster;
import io.chronik.server.feature.Feature;
import io.chronik.server.feature.Features;
import io.chronik.server.feature.NodeContext;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class FeatureFindingsTest {
    private static final class Ailing implements Feature {
        @Override
        public String name() {
            return "ailing";
        }

        @Override
        public void configure(NodeContext node) {
            node.health().add(() -> List.of("the archive is unreachable"));
        }
    }

    @Test
    void theConsoleShowsTheHealthFindingOfAFeature(@TempDir Path directory) {
        // Given
        List<Feature> features = new ArrayList<>(List.of(new Ailing()));
        ServiceLoader.load(Feature.class).forEach(features::add);
        TestCluster cluster = TestCluster.unstarted(directory, 1, "chronik.http.listener=127.0.0.1:0");

        // When
        try (cluster) {
            cluster.start(1, Features.of(features));
            // Then, repeatedly, because the overview omits the warnings of a node that responds slowly
            Awaitility.await()
                    .ignoreException(IOException.class)
                    .untilAsserted(() ->
                            assertThat(overview(cluster.node(1))).contains("\"node 1: the archive is unreachable\""));
        }
    }

    private static String overview(Node node) throws IOException {
        URI overview = URI.create("http://" + node.httpAddress().orElseThrow() + "/v1/overview");
        try (InputStream body = overview.toURL().openStream()) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }
}
