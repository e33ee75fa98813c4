package io.chronik.links.node;

import static io.chronik.server.TestCluster.eventually;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.link.LinkAlteration;
import io.chronik.admin.link.LinkSpec;
import io.chronik.links.control.LinkChange;
import io.chronik.links.control.LinkChanges;
import io.chronik.links.secret.LinkCredentials;
import io.chronik.metadata.link.LinkSource;
import io.chronik.server.feature.ClusterContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LinkCredentialsTest {
    private static final String SECRET = "a-value-that-is-secret";
    private static final Map<String, String> PROPERTIES = Map.of("client.id", SECRET);

    @Test
    void noFileHasTheCredentialsAndTheOperatorsKeyReplacesTheGeneratedOne(@TempDir Path directory) throws IOException {
        Path data = directory.resolve("target");
        Path keys = data.resolve("node-1/link-keys");
        Path keyFile = Files.writeString(directory.resolve("key"), "k".repeat(32));
        try (LocalCluster source = new LocalCluster(directory.resolve("source"), 1)) {
            source.createTopic("orders", 1, Map.of());
            try (LocalCluster target = new LocalCluster(data, 1)) {
                target.links.create("old", LinkSpec.of(source.address(), PROPERTIES));
                assertThat(keys).isNotEmptyDirectory();
            }
            try (LocalCluster target = new LocalCluster(data, 1, "chronik.link.key.file=" + keyFile)) {
                eventually(() -> assertThat(keys).isEmptyDirectory());
                source.produce("orders", 1);
                eventually(() -> assertThat(target.endOffset("orders")).isEqualTo(1));

                Files.writeString(keyFile, "x".repeat(32));
                eventually(() -> assertThat(target.links.status("old").link().problems())
                        .asString()
                        .contains("cannot decrypt", "chronik.link.key.file"));
                target.links.alter("old", LinkAlteration.ofProperties(PROPERTIES));
                eventually(() ->
                        assertThat(target.links.status("old").link().problems()).isEmpty());
            }
        }
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String content = Files.readString(file, ISO_8859_1);
                assertThat(content.contains(SECRET)
                                || content.contains(Base64.getEncoder().encodeToString(SECRET.getBytes(ISO_8859_1))))
                        .as("%s has the secret", file)
                        .isFalse();
            }
        }
    }

    @Test
    void theCredentialsOfAnOlderReleaseAreEncryptedAndGoWithTheirLink(@TempDir Path directory) {
        try (LocalCluster target = new LocalCluster(directory, 1)) {
            ClusterContext cluster = target.nodes().getFirst().context().cluster();

            LinkChanges.DECISION.await(
                    cluster.metadata(),
                    new LinkChange.Create("old", Uuid.ONE_UUID, LinkSpec.of(target.address(), PROPERTIES), "another"));

            eventually(() -> {
                LinkSource stored =
                        target.image().links().link("old").orElseThrow().source();
                assertThat(stored.revealProperties()).asString().doesNotContain(SECRET);
                assertThat(new LinkCredentials(cluster).reveal(stored)).isEqualTo(PROPERTIES);
            });
            target.links.delete("old");
            eventually(() -> assertThat(directory.resolve("node-1/link-keys")).isEmptyDirectory());
        }
    }
}
