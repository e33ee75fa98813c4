package io.chronik.cli.link;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.protocol.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceFileTest {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @Test
    void anApplicationsFileIsReducedToWhatALinkUses() throws IOException {
        String text = """
                bootstrap.servers=kafka-1:9093
                security.protocol=SASL_SSL
                sasl.mechanism=PLAIN
                sasl.username=mover
                sasl.password=pässword
                acks=all
                group.id=billing
                basic.auth.user.info=registry:secret
                sasl.kerberos.service.name=kafka
                """;

        SourceFile file =
                SourceFile.read(Files.writeString(directory.resolve("a"), text.replace("\n", "\r\n"), UTF_16));

        assertThat(file.bootstrapServers()).contains("kafka-1:9093");
        assertThat(file.ignored()).containsExactly("acks", "basic.auth.user.info", "group.id");
        assertThat(file.properties())
                .containsEntry("sasl.password", "pässword")
                .containsKey("sasl.kerberos.service.name");
        assertThat(file.toString()).doesNotContain("pässword");
    }

    @Test
    void aMissingStoreIsNamedWithoutItsPassword() throws IOException {
        Path file = Files.writeString(
                directory.resolve("b"),
                "security.protocol=SSL\nssl.truststore.location=none.jks\nssl.truststore.password=hunter2\n");

        assertThatThrownBy(() -> SourceFile.read(file))
                .isInstanceOf(Failure.class)
                .hasMessageContaining("there is no file none.jks")
                .hasMessageNotContaining("hunter2");
    }
}
