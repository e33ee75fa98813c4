package io.chronik.cli.client;

import io.chronik.cli.output.HelpOption;
import io.chronik.cli.output.Output;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Mixin;

/// The base class of commands that use Kafka's admin client. It adds the connection and output options, and opens
/// and closes the client. `run` returns the exit code: 0, or 1 if any item failed.
public abstract class ClientCommand implements Callable<Integer> {
    @Mixin
    protected final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    protected final Output output = new Output();

    @Mixin
    @SuppressWarnings("unused") // read by picocli
    private final HelpOption help = new HelpOption();

    @Override
    public final Integer call() {
        checkUsage();
        try (Admin admin = connection.admin()) {
            return run(admin);
        }
    }

    /// Validates the options before connecting. Throws `ParameterException` for an invalid combination.
    protected void checkUsage() {}

    protected abstract int run(Admin admin);
}
