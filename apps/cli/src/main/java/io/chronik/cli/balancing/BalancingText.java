package io.chronik.cli.balancing;

import io.chronik.commands.output.Fields;
import io.chronik.commands.output.Table;
import io.chronik.protocol.balancing.BalancingStatus;
import io.chronik.protocol.balancing.ByteSize;
import io.chronik.protocol.balancing.MovesPlan;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Collectors;

/// Prints plans and the balancer's status.
final class BalancingText {
    /// The most moves that the text lists. The JSON output has more.
    private static final int LISTED = 20;

    private BalancingText() {}

    static void print(MovesPlan plan, PrintWriter out) {
        Table nodes = new Table("NODE", "RACK", "REPLICAS", "LEADERS", "DISK");
        for (MovesPlan.NodeLoad node : plan.nodes()) {
            nodes.row(
                    node.id(),
                    node.rack().orElse(null),
                    node.replicasBefore() + " -> " + node.replicasAfter(),
                    node.leadersBefore() + " -> " + node.leadersAfter(),
                    node.diskPercent().map(percent -> percent + "%").orElse(null));
        }
        nodes.print(out);
        out.println();
        if (plan.partitions() == 0) {
            out.println("nothing to move");
            return;
        }
        print(plan.moves(), plan.partitions(), out);
        out.println();
        out.println(plan.replicaMoves() + " replicas to copy (" + ByteSize.text(plan.bytes()) + "), "
                + plan.leaderChanges() + " preferred leaders to change");
    }

    static void print(BalancingStatus status, PrintWriter out) {
        Fields fields = new Fields(out, 12);
        fields.print("STATE", status.active() ? status.progress() : "idle");
        fields.print("TRIGGER", status.trigger().orElse(null));
        fields.print("AUTOMATIC", status.automatic() ? "on" : "off");
        fields.print("THROTTLE", status.throttleText());
        fields.print("MOVED", status.doneMoves() + " partitions, " + ByteSize.text(status.doneBytes()));
        status.replicationFactors()
                .forEach((topic, factor) -> fields.print("TOPIC", topic + " gets a replication factor of " + factor));
        if (status.moving().isEmpty()) return;
        out.println();
        print(status.moving(), status.moving().size(), out);
    }

    private static void print(List<MovesPlan.Move> moves, int count, PrintWriter out) {
        Table table = new Table("TOPIC", "PARTITION", "FROM", "TO", "COPY");
        for (MovesPlan.Move move : moves.subList(0, Math.min(LISTED, moves.size()))) {
            table.row(move.topic(), move.partition(), ids(move.from()), ids(move.to()), ByteSize.text(move.bytes()));
        }
        table.print(out);
        if (count > LISTED) out.println("and " + (count - LISTED) + " more");
    }

    private static String ids(List<Integer> nodes) {
        return nodes.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
