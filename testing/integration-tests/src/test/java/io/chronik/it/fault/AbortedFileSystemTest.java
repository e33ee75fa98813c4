package io.chronik.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.chronik.it.node.Command;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.Disk.DiskFile;
import io.chronik.log.disk.FileDisk;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// ext4 on a thin volume whose pool runs full. The kernel's `fdatasync` then reports success for data that it has lost.
@Tag("fault")
@Tag("safety")
class AbortedFileSystemTest {
    private final Disk disk = new FileDisk();

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true"})
    void aSyncFailsIfAnotherCommitHasAbortedTheJournal(boolean isRenamed, boolean isUncached, @TempDir Path directory)
            throws IOException {
        try (OwnDisk pool = OwnDisk.mount(directory, "tmpfs", 32);
                OwnDisk volume = OwnDisk.mount(pool.root(), "ext4", 512)) {
            assumeTrue(pool.isMounted() && volume.isMounted(), "needs root and ext4");
            Path folder = Files.createDirectory(volume.root().resolve("folder"));
            Path path = Files.write(folder.resolve("segment"), new byte[Disk.PAGE_BYTES]);
            try (DiskFile file = disk.open(path, false);
                    DiskFile direct = disk.openUncached(path)) {
                // Given
                if (isRenamed) Files.move(folder, folder.resolveSibling("renamed"));
                file.sync();
                direct.write(disk.uncachedBuffer(folder, Disk.PAGE_BYTES).limit(Disk.PAGE_BYTES), Disk.PAGE_BYTES);
                assertThat(direct.isDirect()).isTrue();

                // When
                abortJournal(pool, volume);

                // Then
                assertThatIOException().isThrownBy(isUncached ? direct::sync : file::sync);
            }
        }
    }

    @Test
    void aReadOnlyBindMountIsNoAbort(@TempDir Path directory) throws IOException {
        try (OwnDisk volume = OwnDisk.mount(directory, "ext4", 32)) {
            assumeTrue(volume.isMounted(), "needs root and ext4");
            Path folder = Files.createDirectory(volume.root().resolve("folder"));
            try (DiskFile file = disk.open(folder.resolve("segment"), true)) {
                Command.run(
                                Duration.ofSeconds(60),
                                List.of("mount", "-o", "bind,ro", folder.toString(), folder.toString()))
                        .expectSuccess();
                file.write(ByteBuffer.allocate(1), 0);

                assertThatNoException().isThrownBy(file::sync);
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
