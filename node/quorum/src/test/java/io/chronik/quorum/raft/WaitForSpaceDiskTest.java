package io.chronik.quorum.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.log.SimulatedDisk;
import io.chronik.log.SimulatedDisk.Operation;
import io.chronik.log.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class WaitForSpaceDiskTest {
    private static final Path PATH = Path.of("/metadata/0.log");

    private final SimulatedDisk full = new SimulatedDisk();
    private final WaitForSpaceDisk disk = new WaitForSpaceDisk(full);

    @Test
    void aWriteWaitsForRoom() throws IOException {
        // Given
        try (Disk.DiskFile file = disk.open(PATH, true)) {
            int[] refusals = {1};
            full.faults((operation, path) -> {
                if (operation == Operation.WRITE && refusals[0]-- > 0) throw new IOException("No space left on device");
            });

            // When
            file.write(ByteBuffer.wrap(new byte[] {1, 2, 3}), 0);

            // Then
            assertThat(full.content(PATH)).containsExactly(1, 2, 3);
        }
    }

    @Test
    void nobodyWaitsOnceItIsClosed() throws IOException {
        // Given
        try (Disk.DiskFile file = disk.open(PATH, true)) {
            full.capacity(0);

            // When
            disk.close();

            // Then
            assertThatThrownBy(() -> file.write(ByteBuffer.allocate(3), 0)).hasMessage("No space left on device");
        }
    }

    @Test
    void otherErrorsAreToldAtOnce() throws IOException {
        try (Disk.DiskFile file = disk.open(PATH, true)) {
            full.faults((operation, path) -> {
                throw new IOException("Input/output error");
            });

            assertThatThrownBy(() -> file.write(ByteBuffer.allocate(3), 0)).hasMessage("Input/output error");
        }
    }
}
