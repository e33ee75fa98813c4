package io.chronik.host.startup;

import io.chronik.host.isolation.Causes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;

/// Loads the compression libraries. Snappy and zstd extract a native library into a directory and run it from
/// there. If that directory is read-only or mounted `noexec`, they fail permanently at the first batch. So a node
/// tests all codecs before it accepts data. (gzip comes with the JDK, and lz4 falls back to Java.)
public final class CodecLibraries {
    private static final String ZSTD_FOLDER = "ZstdTempFolder";
    private static final String SNAPPY_FOLDER = "org.xerial.snappy.tempdir";
    private static final String SNAPPY_PATH = "org.xerial.snappy.lib.path";
    private static final String SNAPPY_LIBRARY = "libsnappyjava.so";
    private static final byte[] SAMPLE = new byte[100];

    private static boolean loaded;

    private CodecLibraries() {}

    /// Loads them once per process, from a folder inside the first of `places` that lets programs run, which is gone
    /// afterwards. What an operator has set for a library stays.
    ///
    /// @throws StartFailure when there is none, or a codec does not work
    public static synchronized void load(List<Path> places) {
        if (loaded) return;
        Path folder = firstThatRuns(places)
                .orElseThrow(
                        () -> new StartFailure("snappy and zstd cannot extract their native libraries: execution is"
                                + " not allowed in any of " + places
                                + " (full, read-only, or mounted noexec); choose another directory with"
                                + " CHRONIK_OPTS=-Djava.io.tmpdir=FOLDER"));
        try {
            if (System.getProperty(ZSTD_FOLDER) == null) System.setProperty(ZSTD_FOLDER, folder.toString());
            if (System.getProperty(SNAPPY_FOLDER) == null) {
                System.setProperty(SNAPPY_FOLDER, folder.toString());
                unpackSnappy(folder);
            }
            for (CompressionType type : CompressionType.values()) tryOut(type);
            forgetLz4();
            loaded = true;
        } finally {
            delete(folder);
        }
    }

    /// A new folder in the first place that exists, or can be made, and lets programs run.
    static Optional<Path> firstThatRuns(List<Path> places) {
        for (Path place : places) {
            try {
                Files.createDirectories(place);
                Path folder = Files.createTempDirectory(place, "chronik-codecs-");
                if (runsPrograms(folder)) return Optional.of(folder);
                delete(folder);
            } catch (IOException | UncheckedIOException readOnly) {
                // The next one may do.
            }
        }
        return Optional.empty();
    }

    /// The system says of no file that it can be run where it is mounted `noexec`, whoever asks.
    private static boolean runsPrograms(Path folder) throws IOException {
        Path probe = Files.createFile(folder.resolve("probe"));
        return probe.toFile().setExecutable(true) && Files.isExecutable(probe);
    }

    /// Snappy checks what it has unpacked byte by byte, which takes longer than all else here. It does not unpack
    /// where it is told of a library; on other systems than these it goes its own way.
    private static void unpackSnappy(Path folder) {
        String architecture = System.getProperty("os.name").equals("Linux") ? System.getProperty("os.arch") : "";
        String place = architecture.equals("amd64") ? "x86_64" : architecture;
        String library = "/org/xerial/snappy/native/Linux/" + place + "/" + SNAPPY_LIBRARY;
        try (InputStream packed = CodecLibraries.class.getResourceAsStream(library)) {
            if (packed == null || System.getProperty(SNAPPY_PATH) != null) return;
            Files.copy(packed, folder.resolve(SNAPPY_LIBRARY));
            System.setProperty(SNAPPY_PATH, folder.toString());
            System.setProperty("org.xerial.snappy.lib.name", SNAPPY_LIBRARY);
        } catch (IOException e) {
            throw new StartFailure("cannot write to " + folder + ": " + e.getMessage(), e);
        }
    }

    private static void tryOut(CompressionType type) {
        try {
            Compression compression = Compression.of(type).build();
            ByteBufferOutputStream compressed = new ByteBufferOutputStream(512);
            try (OutputStream output = compression.wrapForOutput(compressed, (byte) 2)) {
                output.write(SAMPLE);
            }
            try (InputStream input =
                    compression.wrapForInput(compressed.buffer().flip(), (byte) 2, BufferSupplier.NO_CACHING)) {
                if (input.readAllBytes().length != SAMPLE.length)
                    throw new IOException("the round trip changed the data");
            }
        } catch (IOException | RuntimeException | LinkageError failure) {
            throw new StartFailure("the codec " + type.name + " does not work here: " + Causes.root(failure), failure);
        }
    }

    /// lz4 unpacks into the temporary folder, whatever it is told, and leaves a library and its lock there when the
    /// process is killed. Those that this process runs from are its own.
    private static void forgetLz4() {
        Path maps = Path.of("/proc/self/maps");
        if (!Files.isReadable(maps)) return;
        try {
            List<String> libraries = Files.readAllLines(maps).stream()
                    .filter(line -> line.contains("/liblz4-java-"))
                    .map(line -> line.substring(line.indexOf('/')))
                    .distinct()
                    .toList();
            for (String library : libraries) {
                Files.deleteIfExists(Path.of(library));
                Files.deleteIfExists(Path.of(library + ".lck"));
            }
        } catch (IOException | InvalidPathException leftBehind) {
            // The library deletes them at an orderly end.
        }
    }

    /// A library that is loaded needs its file no more.
    private static void delete(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : new ArrayList<>(files.toList())) Files.deleteIfExists(file);
            Files.deleteIfExists(folder);
        } catch (IOException leftBehind) {
            // Where files in use cannot be deleted, the libraries do it themselves when the process ends.
        }
    }
}
