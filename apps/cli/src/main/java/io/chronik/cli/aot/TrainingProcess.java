package io.chronik.cli.aot;

import java.io.IOException;
import java.nio.file.Path;

/// The other side of an AOT training run, in a JVM of its own. It exits when its standard input ends.
final class TrainingProcess implements AutoCloseable {
    private final Process process;

    TrainingProcess(Class<?> main, String argument) throws IOException {
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        main.getName(),
                        argument)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    void send(String line) throws IOException {
        process.outputWriter().append(line).append('\n').flush();
    }

    /// Returns the rest of the next line that starts with `prefix`.
    String await(String prefix) throws IOException {
        for (String line; (line = process.inputReader().readLine()) != null; ) {
            if (line.startsWith(prefix)) return line.substring(prefix.length());
        }
        throw new IOException("the second process of the AOT training run has exited");
    }

    @Override
    public void close() throws IOException {
        process.inputReader().close();
        process.outputWriter().close();
        var _ = process.onExit().join();
    }
}
