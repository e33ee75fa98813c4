package io.chronik.log.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileDiskTest {
    @TempDir
    Path directory;

    /// So the process needs no right to write to it: Kafka takes that away from snapshots.
    @Test
    void aFileThatIsOpenToReadIsNotOpenToWrite() throws Exception {
        // Given
        Path path = Files.write(directory.resolve("file"), new byte[] {1, 2, 3});

        // When
        try (Disk.DiskFile file = new FileDisk().openToRead(path)) {
            // Then
            ByteBuffer found = ByteBuffer.allocate(3);
            assertThat(file.read(found, 0)).isEqualTo(3);
            assertThat(found.array()).containsExactly(1, 2, 3);
            assertThatThrownBy(() -> file.write(ByteBuffer.allocate(1), 0))
                    .isInstanceOf(NonWritableChannelException.class);
        }
    }

    /// As the proc file system, which has no such call.
    @Test
    void aDirectoryWhoseFileSystemCanNotSyncItIsTakenAsItIs() {
        Path proc = Path.of("/proc/self");
        assumeTrue(Files.exists(proc), "needs Linux");

        assertThatCode(() -> new FileDisk().syncDirectory(proc)).doesNotThrowAnyException();
    }

    @Test
    void aRangeIsCachedOnlyIfAllItsPagesAre() throws Exception {
        // Given
        Disk disk = new FileDisk();
        Path path = Files.write(directory.resolve("file"), new byte[10_000]);
        assumeTrue(disk.isCached(path, 0, 1), "needs cachestat");

        // Then
        assertThat(disk.isCached(path, 4_000, 10_000)).isTrue();
        assertThat(disk.isCached(path, 4_000, 3 * Disk.PAGE_BYTES + 1)).isFalse();
        assertThat(disk.isCached(directory.resolve("missing"), 0, 1)).isFalse();
    }

    @Test
    void aRangeIsUncachedOnlyIfNoneOfItsPagesIsCached() throws Exception {
        // Given
        Disk disk = new FileDisk();
        Path path = Files.write(directory.resolve("file"), new byte[10_000]);
        assumeTrue(disk.isCached(path, 0, 1), "needs cachestat");

        // Then
        assertThat(disk.isUncached(path, 4 << 20, 6 << 20)).isTrue();
        assertThat(disk.isUncached(path, 0, 2 << 20)).isFalse();
        assertThat(disk.isUncached(directory.resolve("missing"), 0, 1)).isFalse();
    }

    @Test
    void theTimeOfTheLastWriteIsThatOfTheClock() throws Exception {
        // Given
        long beforeMs = System.currentTimeMillis();

        // When
        Path path = Files.write(directory.resolve("file"), new byte[] {1});

        // Then
        assertThat(new FileDisk().modifiedMs(path)).isBetween(beforeMs - 1_000, System.currentTimeMillis() + 1_000);
    }

    @Test
    void aPathThatCannotBeResolvedIsAnErrorAndNotAbsent() throws Exception {
        Disk disk = new FileDisk();
        Path loop = Files.createSymbolicLink(directory.resolve("loop"), Path.of("loop"));
        Path unmounted = Files.createSymbolicLink(directory.resolve("unmounted"), Path.of("volume"));

        for (Path path : List.of(loop, unmounted, unmounted.resolve("a/b")))
            assertThatThrownBy(() -> disk.exists(path)).isInstanceOf(FileSystemException.class);

        Files.createDirectory(directory.resolve("volume"));
        assertThat(disk.exists(unmounted)).isTrue();
        assertThat(disk.exists(unmounted.resolve("a/b"))).isFalse();
    }
}
