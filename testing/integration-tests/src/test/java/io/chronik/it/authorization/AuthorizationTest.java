package io.chronik.it.authorization;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.TempDirs;
import io.chronik.it.wire.RawKafka;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// For every version of every API, without each permission in turn, a node responds as Kafka does.
/// `testing/integration-tests/authorization.sh record` recorded Kafka's responses.
@Tag("node")
class AuthorizationTest {
    private static final Path DIRECTORY = TempDirs.create("chronik-it-authorization");
    private static NodeProcess node;
    private static AuthorizationMatrix matrix;

    @BeforeAll
    static void start() {
        node = Nodes.quick(NodeProcess.in(DIRECTORY))
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("allow.everyone.if.no.acl.found", "true")
                .set("group.consumer.session.timeout.ms", "600000")
                .set("group.consumer.max.session.timeout.ms", "600000")
                .start();
        matrix = new AuthorizationMatrix(node.port());
    }

    @AfterAll
    static void stop() {
        matrix.close();
        node.close();
        TempDirs.delete(DIRECTORY);
    }

    @Test
    void everyServedApiHasASample() {
        try (RawKafka kafka = new RawKafka(node.port())) {
            Set<ApiKeys> served = StreamSupport.stream(
                            kafka.apiVersions().apiKeys().spliterator(), false)
                    .map(version -> ApiKeys.forId(version.apiKey()))
                    .collect(Collectors.toSet());
            assertThat(AuthorizationMatrix.samples()).extracting(Sample::api).containsAll(served);
        }
    }

    @TestFactory
    Stream<DynamicTest> respondsAsKafkaDoesWithoutEachPermission() throws IOException {
        List<String> recorded = recorded();
        return AuthorizationMatrix.samples().stream()
                .map(sample -> DynamicTest.dynamicTest(sample.title(), () -> {
                    String title = sample.title() + AuthorizationMatrix.SEPARATOR;
                    assertThat(matrix.lines(sample))
                            .containsExactlyElementsOf(recorded.stream()
                                    .filter(line -> line.startsWith(title))
                                    .toList());
                }));
    }

    private static List<String> recorded() throws IOException {
        try (InputStream in = Objects.requireNonNull(AuthorizationTest.class.getResourceAsStream("kafka.tsv"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }
}
