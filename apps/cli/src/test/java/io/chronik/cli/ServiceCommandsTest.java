package io.chronik.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ServiceCommandsTest {
    @Test
    void aCommandWhoseJarIsMissingSaysSoWhateverItsArguments() {
        // Given
        StringWriter err = new StringWriter();
        CommandLine line = Chronik.commandLine("version")
                .addSubcommand("lost", ServiceCommands.load("lost", "io.chronik.lost.LostCommand"))
                .setExecutionExceptionHandler(new ErrorReporter())
                .setErr(new PrintWriter(err));

        // When
        int exitCode = line.execute("lost", "SELECT 1", "-o", "csv");

        // Then
        assertThat(exitCode).isOne();
        assertThat(err.toString()).contains("cannot load the command lost", "reinstall Chronik");
    }
}
