package io.chronik.cli.member;

import io.chronik.commands.client.ClientCommand;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `chronik node remove-voter`.
@Command(
        name = "remove-voter",
        description = {
            "Remove a voter from the metadata quorum.",
            "The node keeps its partitions and becomes an observer."
        },
        footer = {"", "Examples:", "  chronik node remove-voter 3"})
final class RemoveVoter extends ClientCommand {
    @Parameters(paramLabel = "ID", description = "The node ID.")
    private int node;

    @Override
    protected int run(Admin admin) {
        Voters.remove(admin, node, false);
        return VoterChange.show(output, node, "observer");
    }
}
