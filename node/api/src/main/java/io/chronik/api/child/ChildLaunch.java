package io.chronik.api.child;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// How to start a child's JVM: the node's Java installation and class path, without its flags and its environment.
///
/// @param name for messages and thread names, such as `sql`
/// @param mainClass by name, so that the node does not load it
/// @param nice from 0, the node's own CPU priority, to 19
/// @param directory the child's working directory, which is created. Temporary files and crash reports go there.
public record ChildLaunch(
        String name,
        String mainClass,
        long heapBytes,
        int nice,
        List<String> jvmFlags,
        List<String> arguments,
        Path directory) {
    private static final List<String> FLAGS = List.of(
            "-XX:+UseSerialGC",
            "-XX:+UseCompactObjectHeaders",
            "-XX:-UsePerfData",
            "-XX:-CreateCoredumpOnCrash",
            "-XX:+ExitOnOutOfMemoryError",
            // Standard output carries the responses.
            "-XX:+DisplayVMOutputToStderr",
            "-Xlog:disable",
            "-XX:SurvivorRatio=4",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow");

    /// A system property of the node. Tests use it to save their short-lived children the optimizing JIT compiler.
    private static final String MORE_FLAGS = "chronik.child.jvm.flags";

    private static final int YOUNG_MIB_PER_CORE = 20;

    /// Other variables may hold secrets, or JVM flags that are meant for the node.
    private static final Set<String> VARIABLES = Set.of("PATH", "LANG", "LC_ALL", "LC_CTYPE", "LD_LIBRARY_PATH");

    /// A child must trust and reach the same servers as its node, and has the same caps in a test.
    private static final List<String> PROPERTY_PREFIXES =
            List.of("javax.net.ssl.trustStore", "http.", "https.", "java.net.", "chronik.test.caps.");

    Process start() throws IOException {
        Path home = Files.createDirectories(directory).toAbsolutePath();
        ProcessBuilder builder = new ProcessBuilder(command(home)).directory(home.toFile());
        builder.environment().keySet().retainAll(VARIABLES);
        builder.environment().put("MALLOC_ARENA_MAX", "2");
        Process process = builder.start();
        preferForOomKiller(process.pid());
        return process;
    }

    private List<String> command(Path home) {
        List<String> command = new ArrayList<>();
        if (nice > 0) {
            Stream.of("/usr/bin/nice", "/bin/nice")
                    .filter(path -> Files.isExecutable(Path.of(path)))
                    .findFirst()
                    .ifPresent(path -> command.addAll(List.of(path, "-n", Integer.toString(nice))));
        }
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(FLAGS);
        command.addAll(heapFlags());
        command.add("-Djava.io.tmpdir=" + home);
        for (String property : System.getProperties().stringPropertyNames()) {
            if (PROPERTY_PREFIXES.stream().anyMatch(property::startsWith))
                command.add("-D" + property + "=" + System.getProperty(property));
        }
        command.addAll(jvmFlags);
        Optional.ofNullable(System.getProperty(MORE_FLAGS)).ifPresent(more -> command.addAll(List.of(more.split(" "))));
        command.addAll(List.of("-cp", classPath(), mainClass));
        command.addAll(arguments);
        return command;
    }

    /// The fetch responses that are being read must fit into a survivor space. Otherwise they are promoted, and the old
    /// generation grows with the amount of data until it has reached its limit.
    private List<String> heapFlags() {
        long heapMib = heapBytes >> 20;
        int cores = Math.clamp(Runtime.getRuntime().availableProcessors(), 2, 8);
        long youngMib = Math.min(heapMib / 3, (long) YOUNG_MIB_PER_CORE * cores);
        return List.of("-Xmx" + heapMib + "m", "-Xms" + (youngMib + youngMib / 2) + "m", "-Xmn" + youngMib + "m");
    }

    private static String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static void preferForOomKiller(long pid) {
        try {
            Files.writeString(Path.of("/proc/" + pid + "/oom_score_adj"), "1000");
        } catch (IOException _) {
            // Not Linux, or the child has ended already.
        }
    }
}
