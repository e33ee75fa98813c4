package io.chronik.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.config.loader.NodeConfigLoader;
import io.chronik.host.config.loader.StartFlags;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.server.Node;
import io.chronik.server.feature.Feature;
import io.chronik.server.feature.Features;
import io.chronik.server.feature.NodeContext;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
        List<String> settings = List.of(
                "log.dirs=" + directory,
                "listeners=PLAINTEXT://127.0.0.1:0",
                "chronik.internal.listener=127.0.0.1:0",
                "chronik.http.listener=127.0.0.1:0");
        var config = new NodeConfigLoader(new KafkaConfigCatalog()).load(null, Map.of(), settings, StartFlags.NONE);
        Queue<Throwable> fatal = new ConcurrentLinkedQueue<>();

        // When
        try (Node node = Node.start(config, Features.of(features), fatal::add, UnaryOperator.identity())) {
            // Then, repeatedly, because the overview omits the warnings of a node that responds slowly
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .ignoreException(IOException.class)
                    .untilAsserted(() -> assertThat(overview(node)).contains("\"node 1: the archive is unreachable\""));
        }
        assertThat(fatal).isEmpty();
    }

    private static String overview(Node node) throws IOException {
        URI overview = URI.create("http://" + node.httpAddress().orElseThrow() + "/v1/overview");
        try (InputStream body = overview.toURL().openStream()) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }
}
