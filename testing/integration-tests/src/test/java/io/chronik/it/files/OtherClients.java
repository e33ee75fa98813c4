package io.chronik.it.files;

import io.chronik.it.node.Prerequisites;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Runs the clients for other languages in `clients/`. Each is installed by its script on first use.
public final class OtherClients {
    public static final Path SCRIPTS = Path.of("clients").toAbsolutePath();
    public static final Path CACHE = Path.of(System.getenv()
            .getOrDefault(
                    "CHRONIK_CACHE",
                    Path.of(System.getProperty("user.home"), ".cache", "chronik")
                            .toString()));

    private OtherClients() {}

    public static List<String> python(String program) {
        return List.of(
                CACHE.resolve("python/venv/bin/python").toString(),
                SCRIPTS.resolve("python").resolve(program).toString());
    }

    /// Of a folder with a `pom.xml`, once installed.
    public static String classPath(String folder) {
        try {
            return Files.readString(CACHE.resolve(folder).resolve("classpath"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Skips the test if what is in `folder` cannot be installed.
    public static void install(String folder) {
        Prerequisites.install(
                "the " + folder + " client",
                SCRIPTS.resolve(folder).resolve("install.sh").toString());
    }
}
