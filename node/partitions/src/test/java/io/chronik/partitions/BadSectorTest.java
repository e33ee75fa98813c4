package io.chronik.partitions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.log.checkpoint.OffsetCheckpoints;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.FileDisk;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BadSectorTest extends OneRegistry {
    private static final String BAD_FILE = OffsetCheckpoints.START_OFFSET;

    BadSectorTest(@TempDir Path dataDir) {
        super(dataDir, failingOnBadFile(new FileDisk()));
    }

    @Test
    void aReplicaThatCannotBeOpenedIsCopiedAgainOnceAllOthersAreInSync() throws IOException {
        // Given
        Files.createFile(Files.createDirectories(directory).resolve(BAD_FILE));
        publish(new Command.CreateTopic(
                ORDERS.topic(),
                ORDERS.topicId(),
                List.of(new PartitionImage(List.of(SELF, 2, 3), List.of(2), 2, 1, 1)),
                new TreeMap<>()));
        registry.lost().report(_ -> CompletableFuture.completedFuture(null)).join();
        for (int i = 0; i < 20; i++) {
            registry.lost().search();
            registry.settled().join();
        }
        assertThat(registry.lost().isOffline(ORDERS)).isTrue();

        // When
        publish(new Command.UpdateIsr(ORDERS.topicId(), 0, List.of(2, 3), 1, 2));
        registry.lost().search();

        // Then
        await().until(() -> registry.find(ORDERS).isPresent());
        assertThat(directory.resolve("../../quarantine").normalize()).isNotEmptyDirectory();
    }

    private static Disk failingOnBadFile(Disk real) {
        return (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (_, method, arguments) -> {
                    if (method.getName().startsWith("open")
                            && arguments[0] instanceof Path file
                            && file.endsWith(BAD_FILE)) throw new IOException("Input/output error");
                    try {
                        return method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }
}
