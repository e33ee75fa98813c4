package io.chronik.cli.cluster;

import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.admin.cluster.Health;
import io.chronik.admin.cluster.MembershipHealth;
import io.chronik.admin.cluster.NodeWarnings;
import io.chronik.admin.cluster.PartitionHealth;
import io.chronik.admin.cluster.ReplicationOffer;
import io.chronik.admin.cluster.UpgradeProgress;
import io.chronik.commands.client.ClientCommand;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `chronik health`, also available as `chronik cluster health`.
@Command(
        name = "health",
        description = {
            "Check the cluster's health.",
            "A healthy cluster responds and has a controller, and every partition has a leader and enough"
                    + " in-sync replicas (ISR) for acks=all.",
            "Exits with 0 if the cluster is healthy or degraded (it has warnings), and with 1 if it is unhealthy."
        },
        footer = {
            "",
            "Examples:",
            "  chronik health",
            "  chronik cluster health -o json",
            "  chronik cluster health --strict && echo restart the next node",
            "  chronik health -b 10.0.0.5:9092 --timeout 2 || echo unhealthy",
        })
public final class HealthCommand extends ClientCommand {
    @Option(
            names = "--strict",
            description = "Also exit with 1 if the cluster is degraded: a node is fenced, a partition is"
                    + " under-replicated, or a node reports a warning, such as a nearly reached memory limit.")
    private boolean strict;

    @Override
    protected int run(Admin admin) {
        ClusterNodes members = ClusterNodes.of(admin);
        PartitionHealth partitions = PartitionHealth.of(admin);
        List<String> notes = new ArrayList<>();
        notes.addAll(MembershipHealth.notes(admin, members));
        UpgradeProgress.of(admin, members).unfinished().ifPresent(notes::add);
        ReplicationOffer.of(members, partitions, connection.clientProperties())
                .note()
                .ifPresent(notes::add);
        LossesCommand.note(connection.clientProperties(), System.currentTimeMillis())
                .ifPresent(notes::add);
        Health health =
                Health.of(members, partitions, NodeWarnings.of(admin, members)).withNotes(notes);
        output.show(health, out -> {
            out.println(health.status());
            out.println("NODES               " + health.nodes());
            out.println("FENCED              " + (health.fenced().isEmpty() ? "none" : health.fenced()));
            out.println("PARTITIONS          " + health.partitions());
            out.println("OFFLINE             " + health.offline().size());
            out.println("UNDER-MIN-ISR       " + health.underMinInSync().size());
            out.println("UNDER-REPLICATED    " + health.underReplicated().size());
            health.problems().forEach(problem -> out.println("PROBLEM             " + problem));
            health.warnings().forEach(warning -> out.println("WARNING             " + warning));
            health.notes().forEach(note -> out.println("NOTE                " + note));
        });
        return exitCode(health, strict);
    }

    static int exitCode(Health health, boolean strict) {
        return health.healthy() && !(strict && !health.warnings().isEmpty()) ? 0 : 1;
    }
}
