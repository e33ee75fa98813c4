package io.chronik.junit.process;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The command line and the environment of the child process.
final class HostLaunch {
    static final String LOG_LEVEL = "chronik.log.level";

    private static final List<String> FLAGS = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:ReservedCodeCacheSize=128m",
            "-XX:+UseSerialGC",
            "-Xms256m",
            "-XX:MetaspaceSize=256m",
            "-XX:-UsePerfData",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote",
            // Standard output carries the replies.
            "-Xlog:disable",
            "-XX:+DisplayVMOutputToStderr",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-Dio.netty.leakDetection.level=disabled",
            "-Dio.netty.jfr.enabled=false",
            "-Dchronik.child.jvm.flags=-XX:TieredStopAtLevel=1",
            "-D" + LOG_LEVEL + "=WARN");
    private static final List<String> PASSED_PROPERTIES = List.of(LOG_LEVEL, "java.security.auth.login.config");

    /// These variables hold the agents of the test JVM, or settings for another broker.
    private static final Pattern HIDDEN_VARIABLES =
            Pattern.compile("(KAFKA|CHRONIK)_.*|JAVA_TOOL_OPTIONS|JDK_JAVA_OPTIONS|_JAVA_OPTIONS");

    private HostLaunch() {}

    /// The child writes only to `directory`.
    static Process start(Path directory) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(new JavaFinder(System.getProperties(), System.getenv(), Path.of("/"))
                .find()
                .toString());
        command.addAll(FLAGS);
        for (String name : PASSED_PROPERTIES) {
            if (System.getProperty(name) != null) command.add("-D" + name + "=" + System.getProperty(name));
        }
        command.addAll(List.of("-Djava.io.tmpdir=" + directory, "-cp", classPath(directory)));
        command.addAll(List.of("io.chronik.junit.hosted.HostMain", directory.toString()));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(HIDDEN_VARIABLES.asMatchPredicate());
        return builder.start();
    }

    private static String classPath(Path temporary) throws IOException {
        String caches = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        if (caches.isEmpty()) caches = System.getProperty("user.home") + "/.cache";
        try {
            Path own = Path.of(HostLaunch.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            List<Path> libraries = LibraryCache.in(Path.of(caches, "chronik", "junit"), temporary)
                    .unpack(own);
            return Stream.concat(Stream.of(own), libraries.stream())
                    .map(Path::toString)
                    .collect(Collectors.joining(File.pathSeparator));
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
    }
}
