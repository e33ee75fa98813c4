package io.chronik.it.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The tests of the pages are only worth something if the harness fails when a page is wrong.
@Tag("node")
class ManualPageTest {
    private static final String PAGE = """
            1. A step:

               ```console
               $ echo copied 250 records \\
                   to HOST
               copied 7   records ... HOST
               $ echo running
               stopped
               ```

            ```sh
            false | cat
            echo not reached
            ```

            ```properties
            not=a command
            ```
            """;

    private static ManualPage page(Path directory) throws IOException {
        return new ManualPage(Files.writeString(directory.resolve("page.md"), PAGE), directory);
    }

    @Test
    void aTestFollowsEveryPageThatHasCommands() throws IOException {
        Path docs = Path.of("../../docs");
        StringBuilder tests = new StringBuilder();
        for (Path source : files(Path.of("src/test/java"), ".java")) tests.append(Files.readString(source));
        for (Path page : files(docs, ".md")) {
            String name = docs.relativize(page).toString();
            if (name.matches("(reference|design|contributing)/.*")) continue;
            if (!ShownCommand.parse(Files.readAllLines(page)).isEmpty())
                assertThat(tests.indexOf("(\"" + name + '"'))
                        .as("a test of %s", name)
                        .isPositive();
        }
    }

    private static List<Path> files(Path directory, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(suffix)).toList();
        }
    }

    @Test
    void runsACommandWithTheTestsAddressesAndComparesItsOutput(@TempDir Path directory) throws IOException {
        try (ManualPage page = page(directory).replace("HOST", "here")) {
            assertThat(page.runAsShown("copied").out()).isEqualTo("copied 250 records to here\n");
            assertThatThrownBy(() -> page.runAsShown("running")).hasMessageContaining("stopped");
        }
    }

    @Test
    void failsIfAnyPartOfABlockFails(@TempDir Path directory) throws IOException {
        try (ManualPage page = page(directory)) {
            assertThatThrownBy(() -> page.run("false")).hasMessageContaining("the exit code of page.md:12");
            assertThat(page.run("false", 1).out()).isEmpty();
        }
    }

    @Test
    void failsUntilEveryCommandIsRunOrExempted(@TempDir Path directory) throws IOException {
        try (ManualPage page = page(directory)) {
            page.exempt("false", "it fails").run("copied");
            assertThatThrownBy(page::assertEveryCommandCovered).hasMessageContaining("page.md:7 `echo running`");

            page.run("running");
            page.assertEveryCommandCovered();
        }
    }
}
