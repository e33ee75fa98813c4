package io.chronik.cli.balancing;

import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.admin.cluster.ReplicationOffer;
import io.chronik.admin.cluster.Topics;
import io.chronik.commands.client.ClientCommand;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.balancing.BalancingRequest;
import io.chronik.protocol.balancing.MovesPlan;
import io.chronik.protocol.balancing.WeakTopics;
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
            "Repair the topics that are weaker than the cluster's default.",
            "It adds the replicas that they lack, as after a single node has grown into a cluster, and removes a"
                    + " min.insync.replicas that is lower than the default. `chronik health` names these topics.",
            "For one topic, use `chronik topic alter --replication-factor`."
        },
        footer = {
            "",
            "Examples:",
            "  chronik cluster replicate --dry-run",
            "  chronik cluster replicate",
            "  chronik cluster replicate --exclude scratch"
        })
public final class ReplicateCommand extends ClientCommand {
    private static final List<String> DEFAULTS = List.of(
            "default.replication.factor",
            "offsets.topic.replication.factor",
            "transaction.state.log.replication.factor");

    /// `status` is `planned`, `moving` or `done`.
    ///
    /// @param topics those that get `replicationFactor` replicas
    /// @param minInSyncTopics those that get the default `min.insync.replicas`
    private record Result(
            String status,
            List<String> topics,
            int replicationFactor,
            List<String> minInSyncTopics,
            MovesPlan plan,
            List<String> notes) {}

    @Option(
            names = {"-r", "--replication-factor", "--replicas"},
            paramLabel = "COUNT",
            description =
                    "The number of replicas that the topics get (default: 3, or default.replication.factor if that is higher, and at most the number of nodes).")
    private @Nullable Integer replicationFactor;

    @Option(
            names = "--exclude",
            paramLabel = "TOPIC",
            split = ",",
            description = "Leave this topic as it is. Repeatable.")
    private List<String> excluded = new ArrayList<>();

    @Option(names = "--dry-run", description = "Show the plan, without changing anything.")
    private boolean dryRun;

    @Mixin
    private final MoveOptions moves = new MoveOptions();

    @Override
    protected void checkUsage() {
        if (replicationFactor != null && replicationFactor < 2) {
            throw usage("--replication-factor must be at least 2");
        }
        moves.checkUsage(spec.commandLine(), true, "replicating topics");
    }

    @Override
    protected int run(Admin admin) {
        if (!excluded.isEmpty()) Topics.named(admin, excluded); // A misspelt name would leave its topic unprotected.
        try (ExtensionClient client = new ExtensionClient(connection.clientProperties())) {
            ReplicationOffer offer = ReplicationOffer.toRepair(
                            admin, () -> client.send(WeakTopics.EXTENSION, new WeakTopics.Request()))
                    .without(excluded);
            int factor = replicationFactor == null ? offer.replicationFactor() : replicationFactor;
            List<String> minInSyncTopics = offer.lackingMinInSync();
            var resize = new BalancingRequest.Resize(offer.lackingReplicas(factor), factor, moves.throttle(), dryRun);
            MovesPlan plan =
                    client.send(BalancingRequest.EXTENSION, resize).plan().orElseThrow();
            if (!dryRun) ReplicationOffer.removeMinInSync(admin, minInSyncTopics);
            if (!output.isJson()) BalancingText.print(plan, output.out());
            output.out().flush();
            String status = dryRun ? "planned" : moves.awaitResize(client, output, resize) ? "done" : "moving";
            Result result = new Result(status, resize.topics(), factor, minInSyncTopics, plan, notes(admin));
            output.show(result, out -> print(result, out));
        }
        return 0;
    }

    private void print(Result result, PrintWriter out) {
        if (result.status.equals("moving")) out.println("started; see `chronik cluster rebalance --status`");
        if (result.status.equals("done") && !result.topics.isEmpty()) {
            String subject =
                    result.topics.size() == 1 ? "1 topic now has " : result.topics.size() + " topics now have ";
            out.println(subject + result.replicationFactor + " replicas");
        }
        if (!result.minInSyncTopics.isEmpty()) {
            out.println("the default min.insync.replicas " + (dryRun ? "would apply" : "now applies") + " to "
                    + String.join(", ", result.minInSyncTopics));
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
            return new ArrayList<>();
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
