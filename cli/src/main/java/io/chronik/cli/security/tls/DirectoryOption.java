package io.chronik.cli.security.tls;

import io.chronik.cli.client.AdministratorCommand;
import io.chronik.cli.client.ConnectionOptions;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Option;

/// Where the administrator's files are, and how long what is signed there counts.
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

    /// Once there is an administrator, the command comes as that one, unless somebody says otherwise.
    void logIn(ConnectionOptions connection) {
        connection.useByDefault(directory.resolve(AdministratorCommand.PROPERTIES));
    }
}
