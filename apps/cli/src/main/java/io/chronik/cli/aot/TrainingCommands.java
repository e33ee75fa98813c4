package io.chronik.cli.aot;

import io.chronik.cli.Chronik;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;

/// Runs, in this process, the commands whose classes belong in the AOT cache. `directory` holds their input file.
record TrainingCommands(Path directory) {
    void run(String bootstrap) throws IOException {
        Path input = Files.writeString(input(), "k:v\nk:w\n");
        command("--help");
        command("version");
        command("topic", "create", "t", "-p", "1", "-b", bootstrap);
        command("produce", "t", "-K", ":", "-f", input.toString(), "-b", bootstrap);
        command("topic", "list", "-b", bootstrap, "-o", "json");
        command("topic", "describe", "t", "-b", bootstrap);
        command("consume", "t", "-e", "-b", bootstrap);
        command("consume", "t", "-g", "g", "-n", "1", "-b", bootstrap);
        command("group", "config", "q", "--set", "share.auto.offset.reset=earliest", "-b", bootstrap);
        command("consume", "t", "--share", "-g", "q", "-e", "-b", bootstrap);
        command("group", "list", "-b", bootstrap);
        command("group", "describe", "g", "-b", bootstrap);
        command("cluster", "status", "-b", bootstrap);
        command("health", "-b", bootstrap);
        command("completion", "names", "topics", "-b", bootstrap);
    }

    /// Runs SQL commands only for the cache of commands, because a node that is never queried should not map these
    /// classes.
    void runQueries(String bootstrap) {
        command("sql", "SELECT 1", "-O", "/dev/null", "--stats", "-b", bootstrap);
        command("search", "t", "v", "-b", bootstrap);
    }

    /// Runs `chronik apply`, only for the cache of commands.
    void runApply(String bootstrap) throws IOException {
        Path file = Files.writeString(input(), "- topic: t\n  configs: {retention.ms: 1}\n- topic: new\n");
        command("apply", file.toString(), "--dry-run", "-b", bootstrap);
    }

    /// Runs commands against a cluster that has lost a node.
    void runWithoutOne(String bootstrap) {
        command("produce", "t", "-f", input().toString(), "-b", bootstrap);
        command("consume", "t", "-g", "g", "-n", "1", "-b", bootstrap);
        command("node", "list", "-b", bootstrap);
        command("cluster", "health", "-b", bootstrap);
    }

    Path input() {
        return directory.resolve("input");
    }

    static void command(String... args) {
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        Chronik.commandLine(args).setOut(nowhere).setErr(nowhere).execute(args);
    }
}
