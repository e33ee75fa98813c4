package io.chronik.it.node;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The command line that starts a node, and the line that the node prints when it is ready.
///
/// System properties select the broker. `it.kafka` names a script, `SCRIPT PORT DIR [key=value…]`, that runs Apache
/// Kafka in the foreground. `it.chronik` names a `bin/chronik`. Without either, the [Program] runs.
record Launch(List<String> command, String readyText, boolean isChronik) {

    /// Small, quick to start, and dead at once when memory runs out.
    private static final List<String> JVM = List.of(
            "-Xmx512m",
            "-XX:+UseSerialGC",
            "-XX:+UseCompactObjectHeaders",
            "-XX:TieredStopAtLevel=1",
            "-Dchronik.child.jvm.flags=" + NodeProcess.QUICK_START,
            "-XX:CompileThresholdScaling=4",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-AOTReplayTraining",
            "-XX:-BytecodeVerificationRemote",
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
                ? chronik(chronikCommand("classes", jvmArguments), place, directory, apartFromTheHost(settings))
                : kafka(kafka, place.port, directory, settings);
    }

    /// No test may depend on how full or how busy the host is. A node moves replicas and drops uploaded segments when
    /// its disk fills, and its children yield the CPU to all other tests.
    private static Map<String, String> apartFromTheHost(Map<String, String> settings) {
        Map<String, String> all = new LinkedHashMap<>(settings);
        all.putIfAbsent("chronik.balancer.disk.percent", "100");
        all.putIfAbsent("chronik.sql.nice", "0");
        all.putIfAbsent("chronik.search.nice", "0");
        if (all.containsKey("chronik.storage.url")) all.putIfAbsent("chronik.storage.disk.percent", "100");
        return all;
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
        return new Launch(command, "Chronik is ready", true);
    }

    /// `chronik` up to and without its first argument, with the JVM flags that the launcher gives a command.
    static List<String> clientCommand() {
        return chronikCommand("commands", List.of("--add-opens=java.management/java.lang.management=ALL-UNNAMED"));
    }

    private static List<String> chronikCommand(String aotCache, List<String> jvmArguments) {
        String launcher = System.getProperty("it.chronik");
        if (launcher != null) {
            return new ArrayList<>(List.of(launcher));
        }
        List<String> command = new ArrayList<>();
        command.add(Program.java().toString());
        command.addAll(JVM);
        // Tests read the output, so stay silent if the JVM rejects the cache.
        command.addAll(List.of("-XX:AOTCache=" + Program.aotCache(aotCache), "-Xlog:cds*=off", "-Xlog:aot*=off"));
        command.add("-Dchronik.sentinel.archive=" + Program.aotCache("sentinel"));
        for (String property : System.getProperties().stringPropertyNames()) {
            if (property.startsWith("chronik.test.caps."))
                command.add("-D" + property + "=" + System.getProperty(property));
        }
        command.addAll(jvmArguments);
        command.addAll(List.of("-cp", Program.mainJar().toString(), "io.chronik.cli.Chronik"));
        return command;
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
