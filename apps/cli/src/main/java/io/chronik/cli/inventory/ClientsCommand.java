package io.chronik.cli.inventory;

import io.chronik.commands.client.CommandGroup;
import picocli.CommandLine.Command;

/// `chronik client`.
@Command(
        name = "client",
        aliases = "clients",
        description = "Show which applications and libraries use which topics, with their latencies and errors.",
        footer = {
            "",
            "Examples:",
            "  chronik client list",
            "  chronik client list --topic orders",
            "  chronik client describe billing",
        })
public final class ClientsCommand extends CommandGroup {
    public ClientsCommand() {
        super(new ClientList(), new ClientDescribe());
    }
}
