package io.chronik.commands.client;

import org.apache.kafka.clients.admin.Admin;

/// The base class of commands that use Kafka's admin client. It opens and closes the client. `run` returns the exit
/// code: 0, or 1 if any item failed.
public abstract class ClientCommand extends ConnectedCommand {

    @Override
    public final Integer call() {
        checkUsage();
        try (Admin admin = connection.admin()) {
            return run(admin);
        }
    }

    protected abstract int run(Admin admin);
}
