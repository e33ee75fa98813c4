package io.chronik.cli.balancing;

import io.chronik.admin.cluster.BrokerSettings;
import io.chronik.commands.client.ClientCommand;
import io.chronik.protocol.Failure;
import io.chronik.protocol.balancing.BalancingRequest;
import io.chronik.protocol.balancing.BalancingResponse;
import io.chronik.protocol.balancing.BalancingStatus;
import io.chronik.protocol.balancing.MovesPlan;
import io.chronik.protocol.extension.ExtensionClient;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `chronik cluster rebalance`.
@Command(
        name = "rebalance",
        description = {
            "Spread replicas and leaders evenly over the nodes, with the fewest moves.",
            "This happens automatically when a node joins or a disk fills up, unless it is switched off."
        },
        footer = {
            "",
            "Examples:",
            "  chronik cluster rebalance --dry-run",
            "  chronik cluster rebalance --throttle 100MB/s",
            "  chronik cluster rebalance --status -o json",
            "  chronik cluster rebalance --cancel",
            "  chronik cluster rebalance --auto off",
        })
public final class RebalanceCommand extends ClientCommand {
    private static final String AUTOMATIC = "chronik.balancer.enable";

    /// The constants are spelled as users type them.
    enum Switch {
        on,
        off
    }

    /// `status` is `planned`, `moving`, `done`, `cancelled` or `idle`.
    private record Result(String status, Optional<MovesPlan> plan, BalancingStatus balancer) {}

    @Option(names = "--dry-run", description = "Show the plan, without changing anything.")
    private boolean dryRun;

    @Option(names = "--status", description = "Show what the balancer is doing.")
    private boolean status;

    @Option(
            names = "--cancel",
            description = "Stop the rebalance and all changes of replication factors. Moves in progress are"
                    + " reverted, and completed ones stay.")
    private boolean cancel;

    @Option(
            names = "--auto",
            paramLabel = "on|off",
            description = "Switch automatic moves on or off. This sets " + AUTOMATIC + ".")
    private @Nullable Switch automatic;

    @Mixin
    private final MoveOptions moves = new MoveOptions();

    @Override
    protected void checkUsage() {
        long actions = Stream.of(dryRun || moves.throttle().isPresent(), status, cancel, automatic != null)
                .filter(given -> given)
                .count();
        if (actions > 1) {
            throw usage("--status, --cancel and --auto cannot be combined with other actions; pass one");
        }
        boolean startsMoves = !status && !cancel && automatic == null;
        moves.checkUsage(spec.commandLine(), startsMoves, "starting a rebalance");
    }

    @Override
    protected int run(Admin admin) {
        try (ExtensionClient client = new ExtensionClient(connection.clientProperties())) {
            if (automatic != null) switchAutomatic(admin, client, automatic == Switch.on);
            else if (status) describe(client);
            else if (cancel) cancel(client);
            else rebalance(client);
        }
        return 0;
    }

    private void switchAutomatic(Admin admin, ExtensionClient client, boolean on) {
        send(client, new BalancingRequest.Describe()); // Kafka would store the setting, and ignore it.
        BrokerSettings.setForAll(admin, AUTOMATIC, Boolean.toString(on));
        BalancingStatus now = send(client, new BalancingRequest.Describe()).status();
        output.show(
                Map.of("automatic", on),
                out -> out.println("automatic moves are " + automatic
                        + (on && now.active() ? "; see `chronik cluster rebalance --status`" : "")));
    }

    private void describe(ExtensionClient client) {
        BalancingStatus now = send(client, new BalancingRequest.Describe()).status();
        output.show(
                new Result(now.active() ? "moving" : "idle", Optional.empty(), now),
                out -> BalancingText.print(now, out));
    }

    private void cancel(ExtensionClient client) {
        boolean wasActive =
                send(client, new BalancingRequest.Describe()).status().active();
        BalancingStatus now = send(client, new BalancingRequest.Cancel()).status();
        output.show(
                new Result(wasActive ? "cancelled" : "idle", Optional.empty(), now),
                out -> out.println(wasActive ? "cancelled after " + now.doneMoves() + " moves" : "nothing to cancel"));
    }

    private void rebalance(ExtensionClient client) {
        BalancingResponse started = send(client, new BalancingRequest.Start(moves.throttle(), dryRun));
        if (!output.isJson()) BalancingText.print(started.plan().orElseThrow(), output.out());
        output.out().flush();
        if (dryRun) {
            output.show(new Result("planned", started.plan(), started.status()), out -> {
                if (started.status().active())
                    out.println("in progress: " + started.status().progress());
            });
            return;
        }
        BalancingStatus last =
                moves.await(client, output, now -> now.trigger().isEmpty()).orElse(started.status());
        boolean done = last.trigger().isEmpty();
        if (done && !hasCopiedAll(started, last)) requireBalanced(client);
        output.show(
                new Result(done ? "done" : "moving", started.plan(), last),
                out -> out.println(
                        done
                                ? "rebalance ended: " + last.doneMoves() + " partitions moved"
                                : "rebalance started; see `chronik cluster rebalance --status`"));
    }

    /// Whether the moves that were running or planned at the start have been made. If so, a new plan proves nothing,
    /// because the disk reports lag behind.
    static boolean hasCopiedAll(BalancingResponse started, BalancingStatus last) {
        int expected =
                started.status().moving().size() + started.plan().orElseThrow().replicaMoves();
        return expected > 0 && last.doneMoves() - started.status().doneMoves() >= expected;
    }

    /// The status does not say why a rebalance has ended, but a cancelled one leaves work behind.
    private static void requireBalanced(ExtensionClient client) {
        int left = send(client, new BalancingRequest.Start(Optional.empty(), true))
                .plan()
                .orElseThrow()
                .partitions();
        if (left == 0) return;
        throw new Failure("the rebalance was cancelled, or the cluster has changed meanwhile: " + left
                + " partitions are still to be moved; run the command again to complete it");
    }

    private static BalancingResponse send(ExtensionClient client, BalancingRequest request) {
        return client.send(BalancingRequest.EXTENSION, request);
    }
}
