package io.chronik.cli.transaction;

import io.chronik.commands.client.CommandGroup;
import picocli.CommandLine.Command;

/// `chronik transactions`.
@Command(
        name = "transactions",
        aliases = "transaction",
        description = "List, describe and abort transactions.",
        footer = {
            "",
            "Examples:",
            "  chronik transactions list --older-than 5m",
            "  chronik transactions describe billing-1",
            "  chronik transactions abort billing-1 --dry-run",
        })
public final class TransactionCommand extends CommandGroup {
    public TransactionCommand() {
        super(new TransactionList(), new TransactionDescribe(), new TransactionAbort());
    }
}
