package io.chronik.cli.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecurityDirectoryTest {
    @TempDir
    private Path directory;

    @Test
    void nobodyElseCanEnterTheDirectoryOrReadItsFiles() throws IOException {
        // Given: one that others could enter
        Path known = Files.createDirectory(directory.resolve("known"));
        Files.setPosixFilePermissions(known, PosixFilePermissions.fromString("rwxr-xr-x"));

        for (Path place : new Path[] {known, directory.resolve("new/inner")}) {
            // When
            SecurityDirectory keeping = SecurityDirectory.in(place);
            keeping.save(CertificateAuthority.make("c", Instant.now()));
            keeping.save(keeping.authority().orElseThrow());

            // Then
            assertThat(mode(place)).isEqualTo("rwx------");
            try (Stream<Path> files = Files.list(place)) {
                assertThat(files)
                        .hasSize(2)
                        .allSatisfy(file -> assertThat(mode(file)).isEqualTo("rw-------"));
            }
        }
    }

    private static String mode(Path file) {
        try {
            return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aDirectoryThatCannotBeUsedIsNamed() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "");
        assertThatThrownBy(() -> SecurityDirectory.in(file)).hasMessageStartingWith("cannot use the directory " + file);
    }

    @Test
    void settingsSurviveWhatAPathMayHave() throws IOException {
        // Given
        Path odd = Path.of("/a b\\c\"d/é=f.pem");

        // When
        ClientSettings settings = ClientSettings.byCertificate("h:1", odd, odd);
        Properties java = new Properties();
        java.load(new StringReader(settings.java()));

        // Then
        assertThat(java)
                .containsEntry("ssl.truststore.location", odd.toString())
                .containsEntry("security.protocol", "SSL");
        assertThat(settings.librdkafka()).contains("ssl.ca.location=" + odd + "\n");
        assertThat(settings.python()).contains("    \"ssl.ca.location\": \"/a b\\\\c\\\"d/é=f.pem\",\n");
    }
}
