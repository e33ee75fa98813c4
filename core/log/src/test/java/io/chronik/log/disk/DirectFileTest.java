package io.chronik.log.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.chronik.log.SimulatedDisk;
import io.chronik.log.SimulatedDisk.Operation;
import io.chronik.log.disk.Disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class DirectFileTest {
    private static final Path PATH = Path.of("/journal");

    private final SimulatedDisk refusing = new SimulatedDisk();
    private final SimulatedDisk disk = new SimulatedDisk();

    private DirectFile open() throws IOException {
        refusing.faults((operation, path) -> {
            if (operation == Operation.WRITE) throw new IOException("Invalid argument");
        });
        return new DirectFile(refusing.open(PATH, true), () -> disk.open(PATH, true));
    }

    @Test
    void writesThroughTheCacheWhereDirectWritesAreRejected() throws IOException {
        // Given
        try (DiskFile file = open()) {
            // When
            file.write(ByteBuffer.wrap(new byte[] {1, 2, 3}), 0);
            file.write(ByteBuffer.wrap(new byte[] {4}), 3);
            file.sync();

            // Then
            assertThat(disk.content(PATH)).containsExactly(1, 2, 3, 4);
        }
    }

    @Test
    void aFailedWriteBackFailsEveryFsyncThatOverlapsIt() throws IOException, InterruptedException {
        // Given: a disk that reports the failure once, when another thread has asked for an fsync too
        disk.share();
        List<String> outcomes = new CopyOnWriteArrayList<>();
        try (DiskFile file = open()) {
            file.write(ByteBuffer.allocate(3), 0);
            Thread other = Thread.ofPlatform().unstarted(() -> outcomes.add(outcomeOfSync(file)));
            AtomicBoolean isReported = new AtomicBoolean();
            disk.faults((_, _) -> {
                if (isReported.getAndSet(true)) return;
                other.start();
                await().until(() -> other.getState() == Thread.State.BLOCKED || !other.isAlive());
                throw new IOException("Input/output error");
            });

            // When
            outcomes.add(outcomeOfSync(file));
            other.join();
        }

        // Then
        assertThat(outcomes).containsExactly("failed", "failed");
    }

    private static String outcomeOfSync(DiskFile file) {
        try {
            file.sync();
            return "durable";
        } catch (IOException e) {
            return "failed";
        }
    }

    @Test
    void tellsOfAWriteThatTheCacheRejectsToo() throws IOException {
        try (DiskFile file = open()) {
            disk.faults((operation, path) -> {
                if (operation == Operation.WRITE) throw new IOException("Input/output error");
            });

            assertThatThrownBy(() -> file.write(ByteBuffer.allocate(3), 0)).hasMessage("Input/output error");
        }
    }
}
