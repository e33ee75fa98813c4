package io.chronik.commands.client;

import io.chronik.commands.output.Output;
import picocli.CommandLine.Mixin;

/// The base class of commands that connect to a cluster and print a result. It adds the options for both.
public abstract class ConnectedCommand extends BaseCommand {
    @Mixin
    protected final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    protected final Output output = new Output();

    /// Validates the options before connecting, and throws [#usage] for an invalid combination.
    protected void checkUsage() {}
}
