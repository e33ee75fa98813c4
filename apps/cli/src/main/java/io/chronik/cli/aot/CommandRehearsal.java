package io.chronik.cli.aot;

import io.chronik.cli.Chronik;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The AOT training run for client commands. They get a cache of their own, because the JVM maps the whole cache at
/// startup and a node's cache is half again as large. The commands run against a node in a separate process, which
/// keeps the node's classes out of this cache.
final class CommandRehearsal {
    private CommandRehearsal() {}

    public static void main(String[] args) throws IOException {
        Chronik.prepare(args);
        Path directory = Files.createTempDirectory("chronik-commands");
        TrainingCommands commands = new TrainingCommands(directory);
        try (var node = new TrainingProcess(NodeRehearsal.class, NodeRehearsal.SERVE)) {
            String address = node.await(NodeRehearsal.SERVING);
            commands.run(address);
            commands.runQueries(address);
            commands.runApply(address);
        } finally {
            Files.deleteIfExists(commands.input());
            Files.delete(directory);
        }
        System.exit(0);
    }
}
