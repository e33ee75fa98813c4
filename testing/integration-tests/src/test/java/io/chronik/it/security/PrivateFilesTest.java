package io.chronik.it.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("node")
class PrivateFilesTest {
    @Test
    void theDataAndTheAuditFileAreOnlyForTheNodesUser(@TempDir Path directory) throws IOException {
        try (NodeProcess node = Nodes.quick(NodeProcess.in(directory)).launcher(Program.launcher())) {
            // Given
            Files.setPosixFilePermissions(
                    Files.createDirectories(node.dataDir()), PosixFilePermissions.fromString("rwxr-xr-x"));
            Path audit = node.dataDir().resolve("audit.log");
            node.set("chronik.audit.log.file", audit.toString()).start();
            // When
            try (Admin admin = Clients.admin(node)) {
                Clients.get(admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                        .all());
                // Then
                assertThat(audit).content().contains("\"message\":\"topic created\"", "\"topic\":\"orders\"");
            }
            node.terminate();
            assertThat(node.logLines()).noneMatch(line -> line.contains(" AuditLog "));
            try (Stream<Path> files = Files.walk(node.dataDir())) {
                assertThat(files)
                        .allSatisfy(
                                file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                                        .endsWith("------"));
            }
        }
    }
}
