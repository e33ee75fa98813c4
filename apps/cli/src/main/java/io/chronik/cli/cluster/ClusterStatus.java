package io.chronik.cli.cluster;

import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.admin.cluster.PartitionHealth;
import io.chronik.admin.cluster.Quorum;
import io.chronik.admin.cluster.ReplicationOffer;
import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.output.Table;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/// `chronik cluster status`.
@Command(
        name = "status",
        description = "Show the nodes, the metadata quorum, and offline or under-replicated partitions.",
        footer = {"", "Examples:", "  chronik cluster status", "  chronik cluster status -b node1:9092 -o json"})
final class ClusterStatus extends ClientCommand {
    /// The most partitions that one line of text lists. The JSON output lists all of them.
    private static final int NAMED = 20;

    /// The command's result. `controller` is null while none is elected.
    private record Status(
            String clusterId,
            @Nullable Integer controller,
            List<Member> nodes,
            Optional<Quorum> quorum,
            PartitionHealth partitions,
            Optional<String> note) {}

    /// One node. `quorum` is its role in the metadata quorum. A fenced node is registered but not sending
    /// heartbeats.
    private record Member(
            int id, String host, int port, @Nullable String rack, String state, String quorum, boolean controller) {}

    @Override
    protected int run(Admin admin) {
        Status status = status(admin);
        output.show(status, out -> print(status, out));
        return 0;
    }

    private Status status(Admin admin) {
        ClusterNodes members = ClusterNodes.of(admin);
        Optional<Quorum> quorum = Quorum.of(admin);
        Integer controller = members.controller();
        List<Member> nodes = members.nodes().stream()
                .map(node -> new Member(
                        node.id(),
                        node.host(),
                        node.port(),
                        node.rack(),
                        node.isFenced() ? "fenced" : "active",
                        quorum.map(q -> node.isFenced() ? q.roleOf(node.id()) : q.roleOfActive(node.id()))
                                .orElse("-"),
                        controller != null && controller == node.id()))
                .toList();
        PartitionHealth partitions = PartitionHealth.of(admin);
        return new Status(
                members.clusterId(),
                controller,
                nodes,
                quorum,
                partitions,
                ReplicationOffer.of(members, partitions, connection.clientProperties())
                        .note());
    }

    private static void print(Status status, PrintWriter out) {
        PartitionHealth health = status.partitions;
        out.println("CLUSTER             " + status.clusterId);
        out.println("CONTROLLER          " + (status.controller == null ? "none" : status.controller));
        out.println("TOPICS              " + health.topics());
        out.println("PARTITIONS          " + health.partitions());
        out.println("OFFLINE             " + counted(health.leaderless()));
        out.println("UNDER-MIN-ISR       " + counted(health.underMinInSync()));
        out.println("UNDER-REPLICATED    " + counted(health.underReplicated()));
        status.note.ifPresent(note -> out.println("NOTE                " + note));
        out.println();
        Table table = new Table("ID", "HOST", "PORT", "RACK", "STATE", "QUORUM");
        status.nodes.forEach(node -> table.row(node.id, node.host, node.port, node.rack, node.state, node.quorum));
        table.print(out);
        status.quorum.ifPresent(quorum -> printQuorum(quorum, out));
    }

    /// The leader remembers recent fetchers for a while, so a node's previous disk may still be listed as an
    /// observer.
    static void printQuorum(Quorum quorum, PrintWriter out) {
        out.println();
        out.println("QUORUM  leader " + (quorum.leader() < 0 ? "none" : quorum.leader()) + ", epoch " + quorum.epoch()
                + ", committed to " + quorum.highWatermark());
        Table table = new Table("ID", "ROLE", "LOG-END", "LAG", "DIRECTORY");
        quorum.voters().forEach(voter -> row(table, voter.id() == quorum.leader() ? "leader" : "voter", voter));
        quorum.observers().forEach(observer -> row(table, "observer", observer));
        table.print(out);
    }

    private static void row(Table table, String role, Quorum.Replica replica) {
        table.row(replica.id(), role, replica.logEndOffset(), replica.lag(), replica.directoryId());
    }

    static String counted(List<String> partitions) {
        if (partitions.isEmpty()) {
            return "0";
        }
        List<String> named = partitions.subList(0, Math.min(NAMED, partitions.size()));
        String rest = partitions.size() > NAMED ? " and " + (partitions.size() - NAMED) + " more" : "";
        return partitions.size() + "  " + String.join(", ", named) + rest;
    }
}
