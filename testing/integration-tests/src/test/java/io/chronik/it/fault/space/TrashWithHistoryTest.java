package io.chronik.it.fault.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.chronik.it.fault.OwnDisk;
import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The purge of a deleted topic also deletes what it has in the object store, so it is the trash's last resort.
@Tag("fault")
class TrashWithHistoryTest {
    private static final int DISK_MIB = 128;

    @Test
    void itIsPurgedOnlyWhenItsLocalRestFillsTheDisk(@TempDir Path directory) throws IOException {
        try (OwnDisk disk = OwnDisk.mount(directory, "tmpfs", DISK_MIB);
                NodeProcess node = Site.configure(NodeProcess.in(directory.resolve("node")), directory)) {
            assumeTrue(disk.isMounted(), "needs root");
            Files.createDirectories(node.directory());
            Files.createSymbolicLink(
                    node.dataDir(), Files.createDirectory(disk.root().resolve("data")));
            node.set("chronik.backup.enable", "false").start();
            try (Admin admin = Clients.admin(node)) {
                // Given a topic of which only the first record is uploaded
                Site site = new Site(node, List.of(node), admin, directory);
                TopicPartition history = site.create("history", Map.of("remote.storage.enable", "true"));
                site.create("plain", Map.of());
                write(site, "plain", 1);
                write(site, "history", 1);
                site.await("the upload").until(() -> site.offset(history, OffsetSpec.latestTiered()) == 0);
                Files.move(directory.resolve("store"), directory.resolve("away"));
                Files.createFile(directory.resolve("store"));
                write(site, "history", DISK_MIB / 2);
                site.delete("history");
                site.delete("plain");

                // When
                leaveFree(disk, 15);

                // Then the newer topic goes first
                site.await("the first purge")
                        .until(() -> !site.chronik("topic trash").contains("plain"));
                assertThat(site.chronik("topic trash")).contains("history");
                leaveFree(disk, 8);
                site.await("the second purge")
                        .until(() -> !site.chronik("topic trash").contains("history"));
                assertThat(site.attempt("cluster health").out()).contains("tiered history");
            }
        }
    }

    /// Records of half a MiB.
    private static void write(Site site, String topic, int count) {
        try (var producer = Site.producer(site.cluster())) {
            for (int i = 0; i < count; i++)
                Clients.get(producer.send(new ProducerRecord<>(topic, "x".repeat(512 << 10))));
        }
    }

    private static void leaveFree(OwnDisk disk, int percent) throws IOException {
        long takenBytes = disk.root().toFile().getUsableSpace() - ((long) DISK_MIB << 20) * percent / 100;
        Files.write(disk.root().resolve("foreign-" + percent), new byte[(int) takenBytes]);
    }
}
