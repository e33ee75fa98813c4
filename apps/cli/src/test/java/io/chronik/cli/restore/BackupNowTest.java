package io.chronik.cli.restore;

import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.cli.Chronik;
import io.chronik.net.transport.ReservedPort;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreOptions;
import io.chronik.objectstore.open.ObjectStores;
import io.chronik.tiers.backup.point.BackupPoints;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BackupNowTest {
    private final ReservedPort port = ReservedPort.onLoopback();

    @AfterEach
    void releasePort() {
        port.close();
    }

    @Test
    void itsPointIsKeptAlthoughTheNextControllerWritesOneWithoutTheRequest(@TempDir Path directory) throws IOException {
        // Given a command that is paused at its first progress line, and a controller that cannot mark a point
        String address = "127.0.0.1:" + port.handOver().getPort();
        String url = "file://" + directory.resolve("store");
        Path markers = directory.resolve("store/backups/kept");
        PausingWriter progress = new PausingWriter();
        CompletableFuture<Integer> exitCode;
        try (LocalNode first = start(directory, url, address)) {
            first.awaitBackup(url);
            if (Files.exists(markers)) Files.move(markers, directory.resolve("earlier"));
            Files.createFile(markers);
            String[] arguments = {"backup", "now", "-b", address};
            exitCode = CompletableFuture.supplyAsync(
                    () -> Chronik.commandLine(arguments)
                            .setOut(new PrintWriter(new StringWriter()))
                            .setErr(new PrintWriter(progress))
                            .execute(arguments),
                    Thread::startVirtualThread);
            progress.paused.join();
        }
        Files.delete(markers);
        long changeMs = System.currentTimeMillis();

        // When
        try (LocalNode second = start(directory, url, address);
                ObjectStore store = ObjectStores.open(url, StoreOptions.DEFAULTS)) {
            BackupPoints points = new BackupPoints(store);
            eventually(() -> assertThat(points.newest(null).recoveryPointMs()).isGreaterThan(changeMs));
            eventually(() -> second.output("backup status"));
            progress.resumed.complete(true);

            // Then
            assertThat(exitCode.join()).as("%s", progress).isZero();
            assertThat(points.kept()).isNotEmpty();
        }
    }

    private static LocalNode start(Path directory, String url, String address) {
        return new LocalNode(
                directory.resolve("data"),
                "listeners=PLAINTEXT://" + address,
                "chronik.storage.url=" + url,
                "chronik.backup.enable=true");
    }

    private static final class PausingWriter extends StringWriter {
        final CompletableFuture<Boolean> paused = new CompletableFuture<>();
        final CompletableFuture<Boolean> resumed = new CompletableFuture<>();

        @Override
        public void flush() {
            paused.complete(true);
            resumed.join();
        }
    }
}
