package io.chronik.cli.member;

import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.admin.cluster.NodeStatus;
import io.chronik.admin.cluster.Quorum;
import io.chronik.admin.cluster.Topics;
import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.output.Table;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;

/// `chronik node list`.
@Command(
        name = "list",
        aliases = "ls",
        description = "List the nodes with their state, replica counts and role in the metadata quorum.",
        footer = {"", "Examples:", "  chronik node list", "  chronik node list -o json"})
final class NodeList extends ClientCommand {
    @Override
    protected int run(Admin admin) {
        List<NodeStatus> rows = NodeStatus.all(admin, ClusterNodes.of(admin), Topics.all(admin), Quorum.of(admin));
        output.show(rows, out -> {
            Table table = new Table("ID", "HOST", "PORT", "RACK", "STATE", "REPLICAS", "IN-SYNC", "LEADERS", "QUORUM");
            rows.forEach(row -> table.row(
                    row.id(),
                    row.host(),
                    row.port(),
                    row.rack(),
                    row.state(),
                    row.replicas(),
                    row.inSync(),
                    row.leaders(),
                    row.quorum()));
            table.print(out);
        });
        return 0;
    }
}
