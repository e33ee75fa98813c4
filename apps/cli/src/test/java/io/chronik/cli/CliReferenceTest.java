package io.chronik.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// Keeps `docs/reference/cli.md` in step with the commands. The introduction above the marker is written by hand.
class CliReferenceTest {
    private static final Path PAGE = Path.of("../../docs/reference/cli.md");
    private static final String MARKER = "CliReferenceTest says how to update it. -->\n";
    private static final String UPDATE = "mvn -q test -pl :chronik-cli -am -Dtest=CliReferenceTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dgolden.rewrite=true";

    @Test
    void referenceMatchesTheCommands() throws IOException {
        // Given
        String page = Files.readString(PAGE);
        String introduction = page.substring(0, page.indexOf(MARKER) + MARKER.length());

        // When
        String current =
                introduction + CliReference.markdown(Chronik.commandLine().getCommandSpec());
        if (Boolean.getBoolean("golden.rewrite")) Files.writeString(PAGE, current);

        // Then
        assertThat(PAGE).as("the page is out of date; run: " + UPDATE).hasContent(current);
    }
}
