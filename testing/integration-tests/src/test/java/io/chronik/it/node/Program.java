package io.chronik.it.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// The files of the Debian package and the image, with their Java runtime. All nodes and commands of the tests run
/// from there, so that what is tested is what is shipped. `-Dit.home` names another such directory.
public final class Program {
    private Program() {}

    public static Path home() {
        Path home = Path.of(System.getProperty("it.home", "../../packaging/target/program/usr/lib/chronik"))
                .toAbsolutePath()
                .normalize();
        if (!Files.isDirectory(home))
            throw new IllegalStateException(home + " does not exist; testing/integration-tests/run.sh builds it");
        return home;
    }

    /// The directory that Maven builds, from which the packages are made. It has no runtime and no AOT caches.
    public static Path distribution() {
        Path target = Path.of("../../apps/cli/target").toAbsolutePath().normalize();
        try (Stream<Path> launchers = Files.find(target, 4, (path, _) -> path.endsWith("bin/chronik"))) {
            return launchers.findFirst().orElseThrow().resolve("../..").normalize();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Path launcher() {
        return home().resolve("bin/chronik");
    }

    /// The `bin/chronik` of the last release. The first call builds it.
    public static Path lastRelease() {
        return Path.of(Command.run(Duration.ofHours(1), List.of("./release.sh", "1145487"))
                .expectSuccess()
                .out()
                .strip());
    }

    static Path java() {
        return home().resolve("runtime/bin/java");
    }

    /// @param kind `classes` for a node, `commands` or `sentinel`
    static Path aotCache(String kind) {
        return home().resolve("lib/" + kind + ".aot");
    }

    /// Its manifest names all other jars.
    static Path mainJar() {
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(home().resolve("lib"), "chronik-cli-*.jar")) {
            return jars.iterator().next();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
