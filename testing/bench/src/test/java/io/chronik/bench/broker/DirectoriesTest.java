package io.chronik.bench.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DirectoriesTest {
    private static final Path FINCORE = Path.of("/usr/bin/fincore");

    /// Bytes of the file that the page cache has.
    private static long cachedBytes(Path file) throws IOException {
        Process fincore = new ProcessBuilder(
                        List.of(FINCORE.toString(), "--bytes", "--noheadings", "--output", "RES", file.toString()))
                .start();
        return Long.parseLong(new String(fincore.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip());
    }

    @Test
    void whatIsOnDiskLeavesThePageCache(@TempDir Path directory) throws IOException {
        assumeThat(FINCORE).isExecutable();
        Path file = Files.createDirectory(directory.resolve("topic")).resolve("segment");
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            assertThat(channel.write(ByteBuffer.allocate(1 << 20))).isEqualTo(1 << 20);
            channel.force(true);
        }
        assumeThat(cachedBytes(file)).isEqualTo(1 << 20);

        Directories.forgetPages(directory);

        assertThat(cachedBytes(file)).isZero();
        assertThat(file).hasSize(1 << 20);
    }
}
