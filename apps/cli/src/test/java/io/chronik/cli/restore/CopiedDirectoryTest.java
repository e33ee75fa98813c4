package io.chronik.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaDefinition;
import io.chronik.metadata.controller.recovery.LostHistory;
import io.chronik.schemas.SchemaType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class CopiedDirectoryTest {
    @Test
    void aRestoredColdBackupSkipsSchemaIdsOnceAndARestartSkipsNone(@TempDir Path root) throws IOException {
        // Given
        Path original = root.resolve("original");
        Path backup = root.resolve("backup");
        assertThat(startAndRegister(original, "string")).isEqualTo(1);
        try (Stream<Path> files = Files.walk(original)) {
            for (Path file : files.toList())
                Files.copy(file, backup.resolve(original.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
        }
        assumeTrue(!bornOf(backup).equals(bornOf(original)), "the file system has birth times");
        assertThat(startAndRegister(original, "long")).isEqualTo(2);

        // When
        int id = startAndRegister(backup, "double");

        // Then
        assertThat(id).isBetween(1_000_000, 2_000_000);
        assertThat(startAndRegister(backup, "int")).isEqualTo(id + 1);
    }

    private static Object bornOf(Path dataDir) throws IOException {
        return Files.getAttribute(dataDir.resolve("birth-time"), "creationTime");
    }

    private static int startAndRegister(Path dataDir, String type) {
        try (LocalNode node = new LocalNode(dataDir);
                RegistryConnection connection = new RegistryConnection(node.properties(Map.of()))) {
            assertThat(LostHistory.all(node.image())).isEmpty();
            return new RegistryClient(connection::send)
                    .register(type, SchemaDefinition.of(SchemaType.AVRO, '"' + type + '"', List.of()), false)
                    .id();
        }
    }
}
