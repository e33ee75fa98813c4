package io.chronik.cli.link;

import io.chronik.admin.link.LinkClient;
import io.chronik.cli.client.ConnectionOptions;
import io.chronik.cli.output.HelpOption;
import io.chronik.cli.output.Output;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The base class of the `link` commands. It adds the connection and output options, and opens and closes the client.
abstract class LinkClientCommand implements Callable<Integer> {
    @Mixin
    final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    final Output output = new Output();

    @Mixin
    @SuppressWarnings("unused") // read by picocli
    private final HelpOption help = new HelpOption();

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public final Integer call() {
        checkUsage();
        try (LinkClient links = new LinkClient(connection.clientProperties())) {
            return run(links);
        }
    }

    /// Validates the options before connecting.
    void checkUsage() {}

    /// Returns the exit code.
    abstract int run(LinkClient links);

    final ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
