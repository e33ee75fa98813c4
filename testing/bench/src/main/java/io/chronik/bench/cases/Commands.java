package io.chronik.bench.cases;

import io.chronik.bench.broker.BrokerProcess;
import io.chronik.bench.broker.ChronikRecipe;
import io.chronik.bench.broker.Recipe;
import io.chronik.bench.load.Measured;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Measures how long CLI commands take.
final class Commands {
    /// Of `chronik version`, by that of `java -version`.
    static final String VERSION_RATIO = "versionRatio";

    /// Of the slowest of some commands against a running node.
    static final String SLOWEST_SECONDS = "slowestSeconds";

    private static final List<List<String>> COMMANDS = List.of(
            List.of("topic", "list"), List.of("group", "list"), List.of("cluster", "status"), List.of("health"));

    private Commands() {}

    static Measured measure(Recipe recipe, Path work) {
        if (!(recipe instanceof ChronikRecipe chronik)) throw new IllegalArgumentException("only Chronik has them");
        String launcher = chronik.launcher().toString();
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        double ratio = seconds(List.of(launcher, "version")) / seconds(List.of(java, "-version"));
        try (BrokerProcess broker = BrokerProcess.start(recipe, work)) {
            var _ = FirstContact.awaitMetadata(broker);
            FirstContact.use(broker.target(), 1);
            double slowest = 0;
            for (List<String> command : COMMANDS) {
                List<String> whole = new ArrayList<>(List.of(launcher));
                whole.addAll(command);
                whole.addAll(List.of("--bootstrap", broker.bootstrap()));
                slowest = Math.max(slowest, seconds(whole));
            }
            return Measured.of(VERSION_RATIO, ratio).with(SLOWEST_SECONDS, slowest);
        }
    }

    /// Throws when the command fails.
    private static double seconds(List<String> command) {
        long beginNs = System.nanoTime();
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            int exitCode = process.waitFor();
            if (exitCode != 0) throw new IllegalStateException(command + " ends with " + exitCode);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return (System.nanoTime() - beginNs) / 1e9;
    }
}
