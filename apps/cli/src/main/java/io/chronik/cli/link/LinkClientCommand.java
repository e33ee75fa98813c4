package io.chronik.cli.link;

import io.chronik.admin.link.LinkClient;
import io.chronik.commands.client.ConnectedCommand;

/// The base class of the `link` commands. It opens and closes the client.
abstract class LinkClientCommand extends ConnectedCommand {

    @Override
    public final Integer call() {
        checkUsage();
        try (LinkClient links = new LinkClient(connection.clientProperties())) {
            return run(links);
        }
    }

    /// Returns the exit code.
    abstract int run(LinkClient links);
}
