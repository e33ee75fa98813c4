package io.chronik.it.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A long-running program other than a node, which can be killed and restarted. One file has its output from all
/// starts.
public final class Service implements AutoCloseable {
    private final List<String> command;
    private final Path log;
    private @Nullable Process process;

    public Service(Path log, List<String> command) {
        this.log = log;
        this.command = List.copyOf(command);
    }

    /// A `main` of `classPath`.
    public static Service java(Path log, String classPath, String mainClass, String... arguments) {
        List<String> command = new ArrayList<>(javaCommand(classPath, mainClass));
        command.addAll(List.of(arguments));
        return new Service(log, command);
    }

    /// A bash script that becomes that `main`, with the script's arguments.
    public static String javaScript(String classPath, String mainClass) {
        return "exec '" + String.join("' '", javaCommand(classPath.strip(), mainClass)) + "' \"$@\"";
    }

    private static List<String> javaCommand(String classPath, String mainClass) {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-Dorg.slf4j.simpleLogger.showDateTime=true",
                "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS",
                "-cp",
                classPath,
                mainClass);
    }

    public Service start() {
        try {
            process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// kill -9.
    public void kill() {
        end(true);
    }

    /// SIGTERM; it finishes what it has begun.
    public void stop() {
        end(false);
    }

    private void end(boolean byForce) {
        Process running = process;
        if (running == null) return;
        try {
            if (byForce) running.destroyForcibly();
            else running.destroy();
            running.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Everything that it has printed.
    public String output() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            return e.toString();
        }
    }

    /// The last lines that it printed.
    public String tail() {
        List<String> lines = output().lines().toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 40), lines.size()));
    }

    @Override
    public void close() {
        kill();
    }
}
