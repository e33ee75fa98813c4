package io.chronik.it.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.junit.ChronikExtension;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The child process of chronik-junit, seen from outside the JVM that has started it.
@Tag("node")
class ExtensionProcessTest {
    static final class Suite {
        private Suite() {}

        public static void main(String[] arguments) throws IOException {
            System.out.println(
                    new ChronikExtension().set("num.partitions", arguments[0]).bootstrapServers());
            System.in.readAllBytes();
        }
    }

    @Test
    void theChildAndItsFilesGoWithAKilledJvm(@TempDir Path directory) throws IOException {
        Process suite = start(directory, "1");
        try {
            assertThat(suite.inputReader().readLine()).startsWith("127.0.0.1:");
            ProcessHandle child = suite.children().findFirst().orElseThrow();
            assertThat(directory).isNotEmptyDirectory();

            suite.destroyForcibly();

            // A process that nobody reaps stays alive, but has no command.
            Awaitility.await().until(() -> child.info().command().isEmpty());
            assertThat(directory).isEmptyDirectory();
        } finally {
            suite.destroyForcibly();
        }
    }

    @Test
    void aWrongSettingIsNamed(@TempDir Path directory) throws IOException {
        Process suite = start(directory, "many");
        suite.getOutputStream().close();
        assertThat(suite.getErrorStream())
                .asString(StandardCharsets.UTF_8)
                .contains("IllegalStateException", "num.partitions", "many");
        Awaitility.await().untilAsserted(() -> assertThat(directory).isEmptyDirectory());
    }

    @Test
    void theExtensionIsCompiledForJava17() throws IOException {
        try (var file = Objects.requireNonNull(ChronikExtension.class.getResourceAsStream("ChronikExtension.class"))) {
            assertThat(file.readNBytes(8)).endsWith(0, 61);
        }
    }

    private static Process start(Path directory, String partitions) throws IOException {
        var builder = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-Djava.io.tmpdir=" + directory,
                "-cp",
                System.getProperty("java.class.path"),
                Suite.class.getName(),
                partitions);
        // The child would not start with a second garbage collector.
        builder.environment().put("JAVA_TOOL_OPTIONS", "-XX:+UseParallelGC");
        return builder.start();
    }
}
