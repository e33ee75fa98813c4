package io.chronik.bench.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// XFS on a model of a cloud volume, which is held in memory. It needs root; see `testing/bench/volume/cloud-disk`.
public final class Volume implements AutoCloseable {
    /// @param writeMs the latency of a request that exceeds neither rate
    public record Profile(double writeMs, int mibPerSecond, int iops) {
        /// The base rates of an EBS gp3 volume.
        public static final Profile STANDARD = new Profile(1, 125, 3_000);

        public static final Profile FEW_IOPS = new Profile(3, 250, 500);

        /// The lower of the two rates. A request counts as one operation for each 256 KiB.
        public double maxMibPerSecond() {
            return Math.min(mibPerSecond, iops / 4.0);
        }
    }

    private final Path directory;

    private Volume(Path directory) {
        this.directory = directory;
    }

    public static Volume mount(Path work, Profile profile, int sizeGib) {
        try {
            Volume volume = new Volume(Files.createTempDirectory(Files.createDirectories(work), "volume-")
                    .toAbsolutePath());
            run("up", volume.directory, sizeGib, profile.writeMs, profile.mibPerSecond, profile.iops);
            return volume;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Path directory() {
        return directory;
    }

    private static void run(Object... arguments) throws IOException {
        Path script = Path.of(System.getProperty("bench.home", "."), "testing/bench/volume/cloud-disk");
        List<String> command = Stream.concat(Stream.of(script), Stream.of(arguments))
                .map(String::valueOf)
                .toList();
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) throw new IOException(output.strip());
    }

    /// Its files are lost. No process may use them any more.
    @Override
    public void close() {
        try {
            run("down", directory);
            Files.delete(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
