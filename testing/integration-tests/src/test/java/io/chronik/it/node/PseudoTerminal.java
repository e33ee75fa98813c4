package io.chronik.it.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/// Runs a program on a terminal of 100 columns, through util-linux's `script`.
public final class PseudoTerminal implements AutoCloseable {

    private final Path transcript;
    private final Process process;
    private int seen;

    public PseudoTerminal(Path directory, Map<String, String> environment, List<String> command) throws IOException {
        transcript = Files.createTempFile(directory, "terminal", ".txt");
        String words = command.stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
        // A test that runs in the background would pass on that SIGINT is ignored.
        Path script = Files.writeString(
                Files.createTempFile(directory, "terminal", ".sh"),
                "stty cols 100 rows 30; exec env --default-signal=INT " + words);
        ProcessBuilder builder = new ProcessBuilder("script", "-qefc", "exec sh " + script, "/dev/null")
                .redirectErrorStream(true)
                .redirectOutput(transcript.toFile());
        builder.environment().putAll(Map.of("TERM", "xterm", "COLUMNS", "100", "SHELL", "/bin/sh", "NO_COLOR", ""));
        builder.environment().putAll(environment);
        process = builder.start();
    }

    public void type(String keys) throws IOException {
        process.getOutputStream().write(keys.getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    /// Waits until the program prints `text` after the text that was last expected.
    public void expect(String text) throws IOException {
        Awaitility.await()
                .pollInterval(Duration.ofMillis(20))
                .untilAsserted(() -> assertThat(output().substring(seen)).contains(text));
        seen = output().indexOf(text, seen) + text.length();
    }

    public String output() throws IOException {
        return Files.readString(transcript, StandardCharsets.ISO_8859_1);
    }

    public int awaitExit() {
        return process.onExit()
                .orTimeout(Deadline.get().toSeconds(), TimeUnit.SECONDS)
                .join()
                .exitValue();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
