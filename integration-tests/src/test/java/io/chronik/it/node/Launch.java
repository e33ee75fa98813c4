package io.chronik.it.node;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The command line that starts a node, and the line that the node prints when it is ready.
///
/// System properties select the broker. `it.kafka` names a script, `SCRIPT PORT DIR [key=value…]`, that runs Apache
/// Kafka in the foreground. `it.chronik` names a `bin/chronik`. Without either, `java` runs `it.classpath`, or this
/// JVM's class path.
///
/// `it.archive` is the AOT cache for that class path, which reduces the start time to a third.
/// `it.sentinel.archive` is the cache for the sentinel, and `it.commands.archive` for all other commands.
record Launch(List<String> command, String readyText, boolean isChronik) {

    /// Small, quick to start, and dead at once when memory runs out.
    private static final List<String> JVM = List.of(
            "-Xmx512m",
            "-XX:+UseSerialGC",
            "-XX:+UseCompactObjectHeaders",
            "-XX:TieredStopAtLevel=1",
            "-XX:CompileThresholdScaling=4",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-AOTReplayTraining",
            "-XX:+ExitOnOutOfMemoryError",
            "-Dio.netty.jfr.enabled=false",
            "--sun-misc-unsafe-memory-access=allow",
            "--enable-native-access=ALL-UNNAMED");

    /// Where a node listens: clients at `port`, other nodes at the next one, HTTP at the one after. `arguments` are
    /// more flags of `chronik start`.
    record Place(String host, int port, List<String> arguments) {
        /// host:port, an IPv6 address in brackets.
        String address(int index) {
            return (host.contains(":") ? "[" + host + "]" : host) + ":" + (port + index);
        }
    }

    static Launch of(Place place, Path directory, Map<String, String> settings, List<String> jvmArguments) {
        String kafka = System.getProperty("it.kafka");
        return kafka == null
                ? chronik(chronikCommand("it.archive", jvmArguments), place, directory, settings)
                : kafka(kafka, place.port, directory, settings);
    }

    /// `chronik` is the command up to and without its first argument.
    static Launch chronik(List<String> chronik, Place place, Path directory, Map<String, String> settings) {
        List<String> command = new ArrayList<>(chronik);
        command.addAll(List.of("start", "--data-dir", directory.resolve("data").toString()));
        if (!settings.containsKey("listeners")) command.addAll(List.of("--listen", place.address(0)));
        command.addAll(List.of("--internal", place.address(1)));
        command.addAll(List.of("--http", place.address(2)));
        command.addAll(place.arguments);
        settings.forEach((key, value) -> command.addAll(List.of("--set", key + "=" + value)));
        return new Launch(command, " ready", true);
    }

    /// `chronik` up to and without its first argument, with the JVM flags that the launcher gives a command.
    static List<String> clientCommand() {
        return chronikCommand(
                "it.commands.archive", List.of("--add-opens=java.management/java.lang.management=ALL-UNNAMED"));
    }

    private static List<String> chronikCommand(String archiveProperty, List<String> jvmArguments) {
        String launcher = System.getProperty("it.chronik");
        if (launcher != null) {
            return List.of(launcher);
        }
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JVM);
        @Nullable String archive = System.getProperty(archiveProperty);
        if (archive != null) {
            // Not a word when the JVM refuses it: what a node says is read.
            command.addAll(List.of("-XX:AOTCache=" + archive, "-Xlog:cds*=off", "-Xlog:aot*=off"));
        }
        @Nullable String ofSentinel = System.getProperty("it.sentinel.archive");
        if (ofSentinel != null) command.add("-Dchronik.sentinel.archive=" + ofSentinel);
        command.addAll(jvmArguments);
        command.addAll(List.of("-cp", productClassPath(), "io.chronik.cli.Chronik"));
        return command;
    }

    /// The product without its tests, whose logging configuration must not reach it.
    private static String productClassPath() {
        @Nullable String given = System.getProperty("it.classpath");
        if (given != null) {
            return given;
        }
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.contains("test-classes") && !entry.contains("integration-tests"))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static Launch kafka(String script, int port, Path directory, Map<String, String> settings) {
        List<String> command = new ArrayList<>(List.of(script, Integer.toString(port), directory.toString()));
        settings.forEach((key, value) -> {
            if (!key.startsWith("chronik.")) {
                command.add(key + "=" + value);
            }
        });
        return new Launch(command, "Kafka Server started", false);
    }
}
