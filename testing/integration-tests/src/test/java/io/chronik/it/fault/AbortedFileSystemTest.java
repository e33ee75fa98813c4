package io.chronik.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.chronik.log.disk.Disk;
import io.chronik.log.disk.Disk.DiskFile;
import io.chronik.log.disk.FileDisk;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// ext4 on a thin volume whose pool runs full. The kernel's `fdatasync` then reports success for data that it has lost.
@Tag("fault")
@Tag("safety")
class AbortedFileSystemTest {
    private final Disk disk = new FileDisk();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSyncFailsIfAnotherCommitHasAbortedTheJournal(boolean isRenamed, @TempDir Path directory) throws IOException {
        try (OwnDisk pool = OwnDisk.mount(directory, "tmpfs", 32);
                OwnDisk volume = OwnDisk.mount(pool.root(), "ext4", 512)) {
            assumeTrue(pool.isMounted() && volume.isMounted(), "needs root and ext4");
            Path folder = Files.createDirectory(volume.root().resolve("folder"));
            try (DiskFile file = disk.open(folder.resolve("segment"), true);
                    DiskFile direct = disk.openUncached(file.path())) {
                // Given
                if (isRenamed) Files.move(folder, folder.resolveSibling("renamed"));
                file.sync();
                direct.write(disk.uncachedBuffer(folder, Disk.PAGE_BYTES).limit(Disk.PAGE_BYTES), 0);
                assertThat(direct.isDirect()).isTrue();

                // When
                abortJournal(pool, volume);

                // Then
                assertThatIOException().isThrownBy(file::sync);
            }
        }
    }

    /// As another program would, or the kernel's periodic commit.
    private static void abortJournal(OwnDisk pool, OwnDisk volume) throws IOException {
        try (OutputStream filler = Files.newOutputStream(pool.root().resolve("filler"));
                FileChannel root = FileChannel.open(volume.root())) {
            assertThatIOException().isThrownBy(() -> {
                while (true) filler.write(new byte[1 << 20]);
            });
            assertThatIOException().isThrownBy(() -> {
                Files.createFile(volume.root().resolve("other"));
                root.force(true);
            });
        }
    }
}
