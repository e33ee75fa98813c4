package io.chronik.it.tools;

import io.chronik.harness.Deadline;
import io.chronik.it.node.Command;
import io.chronik.it.node.Prerequisites;
import io.chronik.it.node.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Runs the tools of Kafka, each as a process of its own.
public final class KafkaTools {
    private static final Path INSTALL = Path.of("tools", "install.sh").toAbsolutePath();

    private final Path directory;
    private String classPath = "";

    /// `directory` has room for an archive of their classes.
    public KafkaTools(Path directory) {
        this.directory = directory;
    }

    /// Ends the test as not run where there is no way to get the tools, except in CI.
    public void install() throws IOException {
        Path file = Path.of(Prerequisites.install("Kafka's tools", INSTALL.toString()));
        classPath = Files.readString(file).strip();
    }

    /// A bash script that runs a tool.
    public String script(String mainClass) {
        return Service.javaScript(classPath, mainClass);
    }

    Command.Result run(String input, String mainClass, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                // The first tool leaves an archive of its classes to the others.
                "-XX:+AutoCreateSharedArchive",
                "-XX:SharedArchiveFile=" + directory.resolve("tools.jsa"),
                "-Xlog:cds*=off",
                "-Xlog:aot*=off",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                classPath,
                mainClass));
        command.addAll(List.of(arguments));
        return Command.run(Deadline.get(), Map.of(), input, command);
    }

    /// What a tool prints that has to succeed.
    String at(String bootstrap, String mainClass, String... arguments) {
        List<String> all = new ArrayList<>(List.of("--bootstrap-server", bootstrap));
        all.addAll(List.of(arguments));
        return run("", mainClass, all.toArray(String[]::new)).expectSuccess().out();
    }
}
