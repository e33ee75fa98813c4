package io.chronik.cli.security.tls;

import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// The options that allow nodes to renew their certificates, and withdraw that.
final class AutoRenewOption {
    @Option(
            names = "--auto-renew",
            description = "Let each node renew its own certificate until the CA expires. Later commands keep this.")
    private boolean allowed;

    @Option(names = "--no-auto-renew", description = "Withdraw --auto-renew. The nodes delete their keys for it.")
    private boolean withdrawn;

    void check(CommandLine command) {
        if (allowed && withdrawn)
            throw new ParameterException(command, "--auto-renew and --no-auto-renew cannot be combined");
    }

    /// Empty if it stays as it is.
    Optional<Boolean> choice() {
        return allowed || withdrawn ? Optional.of(allowed) : Optional.empty();
    }
}
