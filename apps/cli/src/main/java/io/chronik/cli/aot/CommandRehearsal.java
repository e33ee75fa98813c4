package io.chronik.cli.aot;

import io.chronik.cli.Chronik;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The AOT training run for client commands. They get a cache of their own, because the JVM maps the whole cache at
/// startup and a node's cache is half again as large. The commands run against a node in a separate process, which
/// keeps the node's classes out of this cache.
final class CommandRehearsal {
    private CommandRehearsal() {}

    public static void main(String[] args) throws IOException {
        Chronik.prepare(args);
        Path directory = Files.createTempDirectory("chronik-commands");
        TrainingCommands commands = new TrainingCommands(directory);
        Process node = node();
        try (BufferedReader output = node.inputReader()) {
            String address = address(output);
            commands.run(address);
            commands.runQueries(address);
        } finally {
            node.outputWriter().close();
            var _ = node.onExit().join();
            Files.deleteIfExists(commands.input());
            Files.delete(directory);
        }
        System.exit(0);
    }

    private static Process node() throws IOException {
        return new ProcessBuilder(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        NodeRehearsal.class.getName(),
                        NodeRehearsal.SERVE))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private static String address(BufferedReader output) throws IOException {
        for (String line; (line = output.readLine()) != null; ) {
            if (line.startsWith(NodeRehearsal.SERVING)) return line.substring(NodeRehearsal.SERVING.length());
        }
        throw new IOException("the node for the AOT training run did not start");
    }
}
