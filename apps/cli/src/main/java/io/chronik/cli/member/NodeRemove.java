package io.chronik.cli.member;

import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.admin.cluster.MinIsr;
import io.chronik.admin.cluster.MovePlan;
import io.chronik.admin.cluster.NodeDrainer;
import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.client.WaitOptions;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik node remove`: drains the node, removes it from the metadata quorum, waits until it has stopped, and
/// unregisters it.
@Command(
        name = "remove",
        aliases = {"rm", "decommission"},
        description = {
            "Decommission a node.",
            "This drains its replicas, removes it from the metadata quorum, waits until you stop its process,"
                    + " and unregisters it. Fails if a topic would have too few in-sync replicas (ISR) for acks=all."
        },
        footer = {
            "",
            "Examples:",
            "  chronik node remove 3",
            "  chronik node remove 3 --dry-run",
            "  chronik node remove 3 --max-wait 600",
        })
final class NodeRemove extends ClientCommand {
    private record Removed(int node, String status, int moves, List<String> shrinking) {}

    @Parameters(paramLabel = "ID", description = "The node ID.")
    private int node;

    @Option(names = "--dry-run", description = "Show what would happen, without changing anything.")
    private boolean dryRun;

    @Mixin
    private final WaitOptions waiting = new WaitOptions();

    @Override
    protected int run(Admin admin) {
        ClusterNodes members = ClusterNodes.of(admin);
        Node target = NodeDrainer.registered(members, node);
        NodeDrainer drainer = new NodeDrainer(admin, node);
        MovePlan plan = drainer.plan(members);
        Map<String, Integer> minInSync = MinIsr.of(admin, plan.shrinkingTopics());
        List<String> belowMinIsr = plan.topicsBelowMinIsr(topic -> minInSync.getOrDefault(topic, 1));
        if (!belowMinIsr.isEmpty()) {
            throw new Failure("cannot decommission node " + node
                    + ": these topics would have too few in-sync replicas for acks=all: "
                    + String.join(", ", belowMinIsr)
                    + "; add a node first, or lower their min.insync.replicas");
        }
        if (dryRun) {
            return show("would be removed", plan);
        }
        if (plan.size() > 0) {
            drainer.start(plan, !target.isFenced(), true);
        }
        if (!waiting.isWanted()) {
            return show("leaving", plan);
        }
        waiting.until("draining node " + node, output, () -> drainer.progress(0));
        Voters.remove(admin, node, true);
        waiting.until("removing node " + node, output, () -> stillRunning(admin));
        AdminResults.await(admin.unregisterBroker(node).all());
        return show("removed", plan);
    }

    /// A running node would register again, so it must stop first.
    private @Nullable String stillRunning(Admin admin) {
        boolean alive = ClusterNodes.of(admin).active().stream().anyMatch(member -> member.id() == node);
        return alive ? "node " + node + " has no replicas left: stop its process now" : null;
    }

    private int show(String status, MovePlan plan) {
        Removed removed = new Removed(node, status, plan.moves().size(), plan.shrinkingTopics());
        output.show(removed, out -> {
            out.println("node " + node + " " + status);
            if (!removed.shrinking.isEmpty()) {
                out.println(
                        "the replication factor of these topics drops by one: " + String.join(", ", removed.shrinking));
            }
        });
        return 0;
    }
}
