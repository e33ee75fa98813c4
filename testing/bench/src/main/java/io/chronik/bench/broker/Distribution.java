package io.chronik.bench.broker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// An unpacked distribution, as a user has it. It comes without AOT caches: its first start creates them.
public record Distribution(Path home) {
    /// The distribution that bench.sh has built from this checkout.
    public static Path ofThisCheckout() {
        return Path.of(System.getProperty("bench.distribution", "missing"));
    }

    /// Unpacks a tar.gz, or copies a directory, into a new directory below `work`, which goes with the bench at the
    /// latest.
    public static Distribution unpack(Path source, Path work) {
        try {
            Files.createDirectories(work);
            Path directory = Files.createTempDirectory(work, "distribution-").toAbsolutePath();
            Distribution unpacked = new Distribution(directory);
            Runtime.getRuntime().addShutdownHook(new Thread(unpacked::delete));
            if (Files.isDirectory(source)) run("cp", "-pPR", source + "/.", directory.toString());
            else run("tar", "-xzf", source.toString(), "-C", directory.toString(), "--strip-components=1");
            return unpacked;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Creates the AOT caches now, so that no training run competes with a measurement.
    public Distribution trained() {
        if (!hasClassArchive()) run(launcher().toString(), "--archive-classes");
        return this;
    }

    private static void run(String... command) {
        try {
            if (new ProcessBuilder(command).inheritIO().start().onExit().join().exitValue() != 0)
                throw new IOException(String.join(" ", command) + " has failed");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Path launcher() {
        return home.resolve("bin").resolve("chronik");
    }

    /// The caches for this JVM are complete and nobody works on them.
    public boolean hasClassArchive() {
        try (Stream<Path> files = Files.list(home.resolve("lib"))) {
            List<String> names =
                    files.map(file -> file.getFileName().toString()).toList();
            List<String> kinds = names.stream()
                    .filter(name -> name.endsWith(".aot") && name.contains("-" + Runtime.version() + "-"))
                    .map(name -> name.substring(0, name.indexOf('-')))
                    .toList();
            return kinds.containsAll(List.of("classes", "commands"))
                    && names.stream().noneMatch(name -> name.endsWith(".lock"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void delete() {
        Directories.delete(home);
    }
}
