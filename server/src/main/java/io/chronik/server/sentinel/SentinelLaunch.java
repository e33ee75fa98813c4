package io.chronik.server.sentinel;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/// How a sentinel of this process is started: the same Java, as small as it gets.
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

    /// Where the launcher has an archive of a sentinel's classes (ADR 0013).
    private static final String ARCHIVE = "chronik.sentinel.archive";

    /// What JVMs take more flags from: meant for the node, such as an agent that binds a port.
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

    /// For process `pid`, whose clients come to `ports`.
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
        // One heap of the C library instead of one per thread.
        builder.environment().put("MALLOC_ARENA_MAX", "1");
        return builder.start();
    }

    /// Only what has the classes of this package. Not by their code source: for classes from an archive that is where
    /// the jar was when the archive was made.
    private static String classPath() {
        String file = Sentinel.class.getName().replace('.', '/') + ".class";
        String found = String.valueOf(Sentinel.class.getResource("/" + file));
        String home = found.substring(0, found.length() - file.length()).replaceAll("^jar:|!/$", "");
        return Path.of(URI.create(home)).toString();
    }
}
