package io.chronik.cli.member;

import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.admin.cluster.NodeDrainer;
import io.chronik.admin.cluster.Quorum;
import io.chronik.admin.cluster.StopCheck;
import io.chronik.admin.cluster.Topics;
import io.chronik.commands.client.ClientCommand;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `chronik node check`.
@Command(
        name = "check",
        description = {
            "Check whether a node is safe to stop, for example in a rolling restart.",
            "Exits with 0 if all partitions and the metadata quorum would stay available, and with 1 otherwise."
        },
        footer = {"", "Examples:", "  chronik node check 3 && systemctl restart chronik"})
final class NodeCheck extends ClientCommand {
    private record Verdict(int node, boolean safeToStop, List<String> reasons) {}

    @Parameters(paramLabel = "ID", description = "The node ID.")
    private int node;

    @Override
    protected int run(Admin admin) {
        ClusterNodes members = ClusterNodes.of(admin);
        List<String> reasons = StopCheck.of(admin, members, Topics.all(admin), Quorum.of(admin))
                .reasonsNotToStop(NodeDrainer.registered(members, node).id());
        String text = reasons.isEmpty() ? "is safe to stop" : "is not safe to stop: " + String.join("; ", reasons);
        output.show(new Verdict(node, reasons.isEmpty(), reasons), out -> out.println("node " + node + " " + text));
        return reasons.isEmpty() ? 0 : 1;
    }
}
