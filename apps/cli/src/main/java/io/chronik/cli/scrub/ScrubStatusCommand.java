package io.chronik.cli.scrub;

import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.output.Output;
import io.chronik.commands.output.Table;
import io.chronik.protocol.balancing.ByteSize;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.protocol.scrub.ScrubRequest;
import io.chronik.protocol.scrub.ScrubStatus;
import java.io.PrintWriter;
import java.time.Instant;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;

/// `chronik scrub status`.
@Command(
        name = "status",
        description = {
            "Show each node's scrub, and the damaged records.",
            "FOUND, REPAIRED and FETCHED count since the node's start. Exits with 1 if there is damage, or a node"
                    + " does not respond."
        },
        footer = {"", "Examples:", "  chronik scrub status", "  chronik scrub status -o json"})
final class ScrubStatusCommand extends ClientCommand {
    @Override
    protected int run(Admin admin) {
        try (ExtensionClient cluster = new ExtensionClient(connection.clientProperties())) {
            return show(cluster.send(ScrubRequest.EXTENSION, new ScrubRequest.DescribeScrub()), output);
        }
    }

    /// Returns the exit code.
    static int show(ScrubStatus status, Output output) {
        output.show(status, out -> print(status, out));
        for (int node : status.silentNodes())
            output.warn("node " + node + " did not respond, or runs a release without scrubs");
        return status.silentNodes().isEmpty() && status.nodes().stream().allMatch(node -> node.damagedRanges() == 0)
                ? 0
                : 1;
    }

    private static void print(ScrubStatus status, PrintWriter out) {
        Table nodes = new Table("NODE", "SCRUB", "LAST-COMPLETED", "DAMAGED", "FOUND", "REPAIRED", "FETCHED");
        for (ScrubStatus.NodeScrub node : status.nodes()) {
            nodes.row(
                    node.node(),
                    node.running()
                            ? ByteSize.text(node.doneBytes()) + " of " + ByteSize.text(node.totalBytes())
                            : "idle",
                    node.completedMs()
                            .map(ms -> Instant.ofEpochSecond(ms / 1_000).toString())
                            .orElse("never"),
                    node.damagedRanges(),
                    node.foundRanges(),
                    node.repairedRanges(),
                    ByteSize.text(node.transferredBytes()));
        }
        nodes.print(out);
        if (status.damage().isEmpty()) return;
        Table damage = new Table("TOPIC", "PARTITION", "FIRST", "LAST", "NODE", "STATE");
        for (ScrubStatus.Damage range : status.damage()) {
            damage.row(
                    range.topic(),
                    range.partition(),
                    range.firstOffset(),
                    range.lastOffset(),
                    range.node(),
                    range.state());
        }
        out.println();
        damage.print(out);
        status.damage().stream()
                .filter(range -> range.state().equals(ScrubStatus.Damage.NO_COPY))
                .findFirst()
                .ifPresent(
                        range -> out.println("\nTo give up records that have no intact copy: " + range.skipCommand()));
    }
}
