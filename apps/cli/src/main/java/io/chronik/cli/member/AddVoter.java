package io.chronik.cli.member;

import io.chronik.commands.client.ClientCommand;
import io.chronik.host.config.HostPort;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik node add-voter`.
@Command(
        name = "add-voter",
        description = "Add a running node to the metadata quorum as a voter.",
        footer = {
            "",
            "Examples:",
            "  chronik node add-voter 4",
            "  chronik node add-voter 4 --address 10.0.0.4:9093",
        })
final class AddVoter extends ClientCommand {

    @Parameters(paramLabel = "ID", description = "The node ID.")
    private int node;

    @Option(
            names = "--address",
            paramLabel = "HOST:PORT",
            description = "The node's internal address, if it differs from the one it registered.")
    private @Nullable String address;

    @Option(
            names = "--listener",
            paramLabel = "NAME",
            defaultValue = "CONTROLLER",
            description = "The name of the internal listener (default: ${DEFAULT-VALUE}).")
    private String listener = "CONTROLLER";

    @Override
    protected void checkUsage() {
        var _ = endpoint();
    }

    @Override
    protected int run(Admin admin) {
        Voters.add(admin, node, endpoint());
        return VoterChange.show(output, node, "voter");
    }

    private Optional<RaftVoterEndpoint> endpoint() {
        if (address == null) {
            return Optional.empty();
        }
        HostPort parsed = HostPort.parse(address)
                .orElseThrow(() -> usage("--address " + address + " is not HOST:PORT, for example 10.0.0.4:9093"));
        return Optional.of(new RaftVoterEndpoint(listener, parsed.host(), parsed.port()));
    }
}
