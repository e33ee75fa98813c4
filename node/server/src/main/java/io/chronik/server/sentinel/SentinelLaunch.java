package io.chronik.server.sentinel;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/// Starts the sentinel's JVM: the same Java installation, with the smallest possible footprint.
final class SentinelLaunch {
    private static final List<String> JVM = List.of(
            "-Xmx16m",
            "-Xms8m",
            "-Xss256k",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:ReservedCodeCacheSize=8m",
            "-XX:-UsePerfData",
            "-XX:+DisableAttachMechanism",
            "-XX:CompileThresholdScaling=4",
            "--enable-native-access=ALL-UNNAMED");

    /// The system property with the path of the launcher's class archive for the sentinel
    /// (`docs/design/runtime.md`).
    private static final String ARCHIVE = "chronik.sentinel.archive";

    /// These variables add JVM flags that are meant for the node, such as an agent that binds a port.
    private static final List<String> JVM_VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private SentinelLaunch() {}

    static boolean isPossible() {
        return System.getProperty("os.name", "").equals("Linux")
                && System.getProperty("sun.arch.data.model", "64").equals("64")
                && Files.isExecutable(java());
    }

    private static Path java() {
        return Path.of(System.getProperty("java.home"), "bin", "java");
    }

    /// Starts a sentinel for the process `pid`, whose client listeners are on `ports`.
    static Process start(long pid, long limitMs, Collection<Integer> ports) throws IOException {
        String portList = ports.stream().map(String::valueOf).collect(Collectors.joining(","));
        List<String> command = new java.util.ArrayList<>(List.of(java().toString()));
        command.addAll(JVM);
        String archive = System.getProperty(ARCHIVE);
        if (archive != null)
            command.addAll(List.of(
                    "-XX:AOTCache=" + archive, "-XX:+UseCompactObjectHeaders", "-Xlog:aot*=off", "-Xlog:cds*=off"));
        command.addAll(List.of("-cp", classPath(), Sentinel.class.getName()));
        command.addAll(List.of(Long.toString(pid), Long.toString(limitMs), portList));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        JVM_VARIABLES.forEach(builder.environment()::remove);
        // One malloc arena instead of one per thread.
        builder.environment().put("MALLOC_ARENA_MAX", "1");
        return builder.start();
    }

    /// The class path entry with this package. The classes' code source would be wrong: for archived classes, it is
    /// where the jar was when the archive was created.
    private static String classPath() {
        String file = Sentinel.class.getName().replace('.', '/') + ".class";
        String found = String.valueOf(Sentinel.class.getResource("/" + file));
        String home = found.substring(0, found.length() - file.length()).replaceAll("^jar:|!/$", "");
        return Path.of(URI.create(home)).toString();
    }
}
