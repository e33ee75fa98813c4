package io.chronik.cli.security.tls;

import io.chronik.commands.client.AdministratorCommand;
import io.chronik.commands.client.ConnectionOptions;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Option;

/// The options for the [SecurityDirectory] and for the validity of new certificates.
final class DirectoryOption {
    @Option(
            names = {"-d", "--directory"},
            paramLabel = "DIR",
            defaultValue = AdministratorCommand.DIRECTORY,
            description = "The directory with the CA and the administrator's keys (default: ./${DEFAULT-VALUE}).")
    private Path directory = Path.of(AdministratorCommand.DIRECTORY);

    @Option(
            names = "--days",
            paramLabel = "DAYS",
            defaultValue = "365",
            description = "How many days new certificates are valid (default: ${DEFAULT-VALUE}).")
    private int days = 365;

    Duration life() {
        return Duration.ofDays(Math.clamp(days, 1, 3_650));
    }

    SecurityDirectory open() {
        return SecurityDirectory.in(directory);
    }

    /// Authenticates as this directory's administrator, if there is one, unless the user passed other client
    /// properties.
    void logIn(ConnectionOptions connection) {
        connection.useByDefault(directory.resolve(AdministratorCommand.PROPERTIES));
    }
}
