package io.chronik.cli.balancing;

import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.admin.cluster.PartitionHealth;
import io.chronik.admin.cluster.ReplicationOffer;
import io.chronik.commands.client.ClientCommand;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.balancing.BalancingRequest;
import io.chronik.protocol.balancing.MovesPlan;
import io.chronik.protocol.extension.ExtensionClient;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `chronik cluster replicate`.
@Command(
        name = "replicate",
        description = {
            "Replicate every topic that has a single replica, as after a single node has grown into a cluster.",
            "For one topic, use `chronik topic alter --replication-factor`."
        },
        footer = {"", "Examples:", "  chronik cluster replicate --dry-run", "  chronik cluster replicate"})
public final class ReplicateCommand extends ClientCommand {
    private static final List<String> DEFAULTS = List.of(
            "default.replication.factor",
            "offsets.topic.replication.factor",
            "transaction.state.log.replication.factor");

    /// `status` is `planned`, `moving` or `done`.
    private record Result(String status, List<String> topics, MovesPlan plan, List<String> notes) {}

    @Option(
            names = {"-r", "--replication-factor", "--replicas"},
            paramLabel = "COUNT",
            defaultValue = "" + ReplicationOffer.REPLICATION_FACTOR,
            description = "The number of replicas that the topics get (default: ${DEFAULT-VALUE}).")
    private int replicationFactor;

    @Option(names = "--dry-run", description = "Show the plan, without changing anything.")
    private boolean dryRun;

    @Mixin
    private final MoveOptions moves = new MoveOptions();

    @Override
    protected void checkUsage() {
        if (replicationFactor < 2) {
            throw usage("--replication-factor must be at least 2");
        }
        moves.checkUsage(spec.commandLine(), true, "replicating topics");
    }

    @Override
    protected int run(Admin admin) {
        List<String> topics = PartitionHealth.of(admin).unreplicated();
        var resize = new BalancingRequest.Resize(topics, replicationFactor, moves.throttle(), dryRun);
        try (ExtensionClient client = new ExtensionClient(connection.clientProperties())) {
            MovesPlan plan =
                    client.send(BalancingRequest.EXTENSION, resize).plan().orElseThrow();
            if (!output.isJson()) BalancingText.print(plan, output.out());
            output.out().flush();
            String status = dryRun ? "planned" : moves.awaitResize(client, output, resize) ? "done" : "moving";
            Result result = new Result(status, topics, plan, notes(admin));
            output.show(result, out -> print(result, out));
        }
        return 0;
    }

    private void print(Result result, PrintWriter out) {
        if (result.status.equals("moving")) out.println("started; see `chronik cluster rebalance --status`");
        if (result.status.equals("done") && !result.topics.isEmpty()) {
            String subject =
                    result.topics.size() == 1 ? "1 topic now has " : result.topics.size() + " topics now have ";
            out.println(subject + replicationFactor + " replicas");
        }
        result.notes.forEach(note -> out.println("note: " + note));
    }

    /// Settings from a single node's configuration that would undo the gain.
    private static List<String> notes(Admin admin) {
        int node = ClusterNodes.of(admin).preferredNode().id();
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(node));
        Config config;
        try {
            config = AdminResults.await(AdminResults.resultFor(
                    resource, admin.describeConfigs(List.of(resource)).values()));
        } catch (Failure denied) {
            return List.of();
        }
        List<String> notes = new ArrayList<>();
        for (String name : DEFAULTS) {
            if (isSetToOne(config.get(name))) {
                notes.add(name + " is 1, so new topics get a single replica; remove it from the nodes' configuration");
            }
        }
        if (isSetToOne(config.get("min.insync.replicas"))) {
            notes.add("min.insync.replicas is 1, so one disk can be enough for acks=all; remove it to get 2");
        }
        return notes;
    }

    private static boolean isSetToOne(@Nullable ConfigEntry entry) {
        return entry != null && !entry.isDefault() && "1".equals(entry.value());
    }
}
