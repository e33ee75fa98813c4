package io.chronik.it.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.manual.ManualPage;
import io.chronik.it.node.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Follows `docs/testing.md` in a copy of the checkout, with a Maven repository of its own in front of the user's.
@Tag("ecosystem")
class TestingPageTest {
    @Test
    void theExtensionIsInstalledInTheVersionThatThePageNames(@TempDir Path checkout, @TempDir Path repository)
            throws IOException {
        // Given
        String copy = "git -C ../.. archive HEAD | tar -x -C \"$0\"";
        Command.run(Deadline.get(), List.of("bash", "-o", "pipefail", "-c", copy, checkout.toString()))
                .expectSuccess();
        Path downloads = Path.of(System.getProperty("user.home"), ".m2", "repository");
        try (ManualPage page = ManualPage.of("testing.md", checkout)) {
            page.environment("JAVA_HOME", System.getProperty("java.home"))
                    .environment(
                            "MAVEN_ARGS", "-Dmaven.repo.local=" + repository + " -Dmaven.repo.local.tail=" + downloads)
                    .timeout(Duration.ofMinutes(20));

            // When
            page.runRestAsShown();
        }

        // Then
        String version = Files.readString(checkout.resolve("docs/testing.md"))
                .replaceFirst("(?s).*`io.chronik:chronik-junit:([^`]+)`.*", "$1");
        assertThat(repository.resolve("io/chronik/chronik-junit/" + version + "/chronik-junit-" + version + ".jar"))
                .isNotEmptyFile();
    }
}
