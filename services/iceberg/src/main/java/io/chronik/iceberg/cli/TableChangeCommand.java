package io.chronik.iceberg.cli;

import io.chronik.commands.client.ConnectedCommand;
import io.chronik.commands.output.Confirmation;
import io.chronik.iceberg.message.IcebergRequest;
import io.chronik.iceberg.message.IcebergTables;
import io.chronik.protocol.extension.ExtensionClient;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The base class of commands that change one table.
abstract class TableChangeCommand extends ConnectedCommand {
    @Parameters(paramLabel = "TABLE", description = "The table.")
    String table = "";

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation.")
    private boolean yes;

    final IcebergTables confirmAndSend(String question, IcebergRequest.Change change) {
        confirm(question, "nothing was deleted");
        IcebergTables after = send(change);
        after.warnings().forEach(output::warn);
        return after;
    }

    final void confirm(String question, String declined) {
        if (!yes) Confirmation.ask(output, question, declined);
    }

    final IcebergTables send(IcebergRequest.Change change) {
        try (var cluster = new ExtensionClient(connection.clientProperties(), IcebergRequest.CHANGE_TIMEOUT_MS)) {
            return cluster.send(IcebergRequest.EXTENSION, change);
        }
    }
}
