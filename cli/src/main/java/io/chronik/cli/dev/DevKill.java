package io.chronik.cli.dev;

import io.chronik.admin.Failure;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `chronik dev kill`.
@Command(
        name = "kill",
        description = "Lose a node: kill -9. `chronik dev cluster` brings it back.",
        footer = {"", "Examples:", "  chronik dev kill 2"})
final class DevKill extends DevShutdownCommand {
    @Parameters(paramLabel = "ID", arity = "1..*", description = "The nodes.")
    private List<Integer> ids = List.of();

    @Override
    public Integer call() {
        DevClusterFile file = file();
        for (int id : ids) {
            if (file.nodes().stream().noneMatch(node -> node.id() == id))
                throw new Failure(
                        "there is no node " + id + " among the " + file.nodes().size() + " of this cluster");
        }
        end(file, node -> ids.contains(node.id()), true);
        return 0;
    }
}
