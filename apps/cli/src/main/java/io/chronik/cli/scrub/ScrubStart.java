package io.chronik.cli.scrub;

import io.chronik.commands.client.ClientCommand;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.protocol.scrub.ScrubRequest;
import io.chronik.protocol.scrub.ScrubStatus;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `chronik scrub start`.
@Command(
        name = "start",
        description = {
            "Scrub all nodes now. A scrub that is running starts over.",
            "The setting chronik.scrub.bytes.per.second limits its speed. Exits like `chronik scrub status`."
        },
        footer = {"", "Examples:", "  chronik scrub start", "  chronik scrub start --wait"})
final class ScrubStart extends ClientCommand {
    private static final Duration POLL = Duration.ofMillis(500);
    /// A repair can wait for ever for a node that is down.
    private static final int REPAIR_POLLS = 60;

    @Option(names = "--wait", description = "Wait until the scrub has ended, and up to 30 s for its repairs.")
    private boolean waits;

    @Override
    protected int run(Admin admin) {
        try (ExtensionClient cluster = new ExtensionClient(connection.clientProperties())) {
            ScrubStatus status = cluster.send(ScrubRequest.EXTENSION, new ScrubRequest.StartScrub());
            while (waits && status.nodes().stream().anyMatch(ScrubStatus.NodeScrub::running)) status = poll(cluster);
            for (int polls = 0; waits && polls < REPAIR_POLLS && isRepairing(status); polls++) status = poll(cluster);
            return ScrubStatusCommand.show(status, output);
        }
    }

    private static boolean isRepairing(ScrubStatus status) {
        return status.damage().stream().anyMatch(range -> range.state().equals(ScrubStatus.Damage.REPAIRING));
    }

    private static ScrubStatus poll(ExtensionClient cluster) {
        LockSupport.parkNanos(POLL.toNanos());
        return cluster.send(ScrubRequest.EXTENSION, new ScrubRequest.DescribeScrub());
    }
}
