package io.chronik.cli.aot;

import io.chronik.cli.Chronik;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A program of its own, as [NodeRehearsal] is, for an archive with the classes of commands alone: the JVM takes in
/// the whole archive when it starts, and a node's is larger by half. The node that they ask is another process.
final class CommandRehearsal {
    private CommandRehearsal() {}

    public static void main(String[] args) throws IOException {
        Chronik.prepare(args);
        Path directory = Files.createTempDirectory("chronik-commands");
        TrainingCommands commands = new TrainingCommands(directory);
        Process node = node();
        try (BufferedReader said = node.inputReader()) {
            commands.run(address(said));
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

    private static String address(BufferedReader said) throws IOException {
        for (String line; (line = said.readLine()) != null; ) {
            if (line.startsWith(NodeRehearsal.SERVING)) return line.substring(NodeRehearsal.SERVING.length());
        }
        throw new IOException("the node for the AOT training run did not start");
    }
}
