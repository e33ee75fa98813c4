package io.chronik.cli.dev;

import io.chronik.protocol.Failure;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `chronik dev kill`.
@Command(
        name = "kill",
        description = {"Kill nodes with SIGKILL to simulate a crash.", "Run `chronik dev cluster` to restart them."},
        footer = {"", "Examples:", "  chronik dev kill 2"})
final class DevKill extends DevShutdownCommand {
    @Parameters(paramLabel = "ID", arity = "1..*", description = "Node IDs.")
    private List<Integer> ids = List.of();

    @Override
    public Integer call() {
        DevClusterFile file = file();
        for (int id : ids) {
            if (file.nodes().stream().noneMatch(node -> node.id() == id))
                throw new Failure("node " + id + " does not exist; this cluster's node count is "
                        + file.nodes().size());
        }
        end(file, node -> ids.contains(node.id()), true);
        return 0;
    }
}
