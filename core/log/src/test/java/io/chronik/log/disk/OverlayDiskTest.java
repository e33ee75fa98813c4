package io.chronik.log.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OverlayDiskTest {
    private static final Disk REAL = new FileDisk();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path root;

    @Test
    void itBehavesLikeTheRealDiskAndChangesNothingThere() throws IOException {
        for (int seed = 0; seed < 30; seed++) {
            // Given the same files twice
            Path viewed = fill("viewed-" + seed, seed);
            Path changed = fill("changed-" + seed, seed);
            Map<String, ByteBuffer> before = contents(REAL, viewed);
            Disk overlay = new OverlayDisk(REAL);

            for (int step = 0; step < 30; step++) {
                // When
                change(overlay, viewed, new Random(seed * 1_000L + step * 7_919L), step);
                change(REAL, changed, new Random(seed * 1_000L + step * 7_919L), step);

                // Then
                assertThat(contents(overlay, viewed))
                        .as("seed %d, step %d", seed, step)
                        .isEqualTo(contents(REAL, changed));
            }
            assertThat(contents(REAL, viewed)).isEqualTo(before);
        }
    }

    private Path fill(String name, int seed) throws IOException {
        Path top = root.resolve(name);
        Files.createDirectories(top.resolve("d"));
        Random random = new Random(seed);
        for (int file = 0; file < 3; file++)
            Files.write(top.resolve("d/f" + file), bytes(random).array());
        return top;
    }

    private static ByteBuffer bytes(Random random) {
        byte[] bytes = new byte[1 + random.nextInt(3 * Disk.PAGE_BYTES)];
        random.nextBytes(bytes);
        return ByteBuffer.wrap(bytes);
    }

    private static void change(Disk disk, Path top, Random random, int step) throws IOException {
        List<String> directories = disk.list(top);
        Path directory = top.resolve(directories.get(random.nextInt(directories.size())));
        Path path = directory.resolve("f" + random.nextInt(4));
        switch (random.nextInt(10)) {
            case 0 -> disk.delete(path);
            case 1 -> disk.rename(directory, top.resolve("moved" + step));
            case 2 -> disk.createDirectories(top.resolve("d"));
            case 3 -> {
                if (disk.exists(path)) disk.rename(path, directory.resolve("f" + random.nextInt(4)));
            }
            default -> {
                try (Disk.DiskFile file = disk.open(path, true)) {
                    if (random.nextInt(3) == 0) file.truncate(random.nextLong(file.size() + 1));
                    else file.write(bytes(random), random.nextInt(4 * Disk.PAGE_BYTES));
                }
            }
        }
    }

    private static Map<String, ByteBuffer> contents(Disk disk, Path top) throws IOException {
        Map<String, ByteBuffer> files = new TreeMap<>();
        for (String directory : disk.list(top)) {
            for (String name : disk.list(top.resolve(directory))) {
                Path path = top.resolve(directory).resolve(name);
                ByteBuffer bytes = ByteBuffer.allocate((int) disk.size(path) + 1);
                // Opening every file would hide how unopened ones are renamed.
                if (!name.equals("f0")) {
                    try (Disk.DiskFile file = disk.openToRead(path)) {
                        int half = file.read(bytes.limit(bytes.capacity() / 2), 0);
                        var _ = file.read(bytes.limit(bytes.capacity()), half);
                    }
                }
                files.put(directory + "/" + name, bytes.clear());
            }
        }
        return files;
    }
}
