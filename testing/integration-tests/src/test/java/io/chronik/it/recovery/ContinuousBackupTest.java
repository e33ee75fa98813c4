package io.chronik.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.load.Produced;
import io.chronik.it.manual.ManualPage;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Backs up a running cluster and reads the backup back, as docs/operations/backup.md says.
@Tag("cluster")
class ContinuousBackupTest {
    private final Path directory = TempDirs.create("chronik-it-continuous-backup");
    private final Path store = directory.resolve("store");
    private final Path key = directory.resolve("backup.key");
    private final ClusterProcess cluster = ClusterProcess.of(1, directory.resolve("cluster"));
    private final ManualPage page = ManualPage.of("operations/backup.md", directory)
            .replace("s3://acme-chronik/prod", "file://" + store)
            .replace("/etc/chronik/backup.key", key.toString());

    @AfterEach
    void stop() {
        page.close();
        cluster.close();
        TempDirs.delete(directory);
    }

    @Test
    void aBackupIsVerifiedWithoutItsCluster() throws IOException {
        // Given
        page.run("openssl rand");
        NodeProcess node = cluster.node(1)
                .set("chronik.storage.url", "file://" + store)
                .set("chronik.backup.enable", "true")
                .set("chronik.backup.key.file", key.toString());
        cluster.start();
        new Produced(cluster.createTopic("orders", 3, 1), 3).add(cluster, 300);
        page.environment("CHRONIK_BOOTSTRAP", cluster.bootstrap());

        // When
        page.run("chronik backup now");
        page.runAsShown("chronik backup status");
        Files.delete(anySegment());
        assertThat(page.run("status --url", 1).out()).contains("is missing");
        page.run("chronik backup now");
        node.kill();

        // Then
        assertThat(node.logLines()).anyMatch(line -> line.contains("backup started"));
        page.run("status --url");
        assertThat(page.runAsShown("chronik backup verify").out()).containsPattern("RECORDS +300\n");
        Path segment = anySegment();
        Files.delete(segment);
        assertThat(page.run("chronik backup verify", 1).out()).contains("MISSING orders", segment.toString());
        page.run("openssl rand");
        assertThat(page.run("chronik backup verify", 1).err()).contains("wrong backup key");
    }

    private Path anySegment() throws IOException {
        try (Stream<Path> files = Files.walk(store)) {
            return files.filter(file -> file.toString().endsWith(".segment"))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
