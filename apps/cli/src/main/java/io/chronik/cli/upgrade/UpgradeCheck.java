package io.chronik.cli.upgrade;

import io.chronik.admin.cluster.Quorum;
import io.chronik.admin.cluster.StopCheck;
import io.chronik.admin.cluster.Topics;
import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.client.Converters;
import io.chronik.commands.output.Fields;
import io.chronik.protocol.Failure;
import java.io.PrintWriter;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.RetriableException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `chronik cluster upgrade check`.
@Command(
        name = "check",
        description = {
            "Check that the cluster is ready for the next restart of an upgrade or a rollback.",
            "Exits with 0 if all nodes respond and all replicas are in sync, and with 1 otherwise. Also shows the"
                    + " upgrade's status, and which node to restart next."
        },
        footer = {"", "Examples:", "  chronik cluster upgrade check", "  chronik cluster upgrade check --wait"})
final class UpgradeCheck extends ClientCommand {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    @Option(names = "--wait", description = "Wait until the cluster is ready, and show what it is waiting for.")
    private boolean wait;

    @Option(
            names = "--max-wait",
            paramLabel = "SECONDS",
            converter = Converters.ToSeconds.class,
            description = "Wait as with --wait, but exit with 1 after this many seconds.")
    private int maxSeconds;

    @Override
    protected int run(Admin admin) {
        RestartCheck check = wait || maxSeconds > 0 ? awaitReady(admin) : check(admin);
        output.show(check, out -> print(check, out));
        return check.ready() ? 0 : 1;
    }

    private static RestartCheck check(Admin admin) {
        UpgradeReader nodes = UpgradeReader.read(admin);
        return RestartCheck.of(
                nodes.status(), StopCheck.of(admin, nodes.members(), Topics.all(admin), Quorum.of(admin)));
    }

    private RestartCheck awaitReady(Admin admin) {
        long startNs = System.nanoTime();
        String shown = "";
        while (true) {
            boolean isLast = maxSeconds > 0 && System.nanoTime() - startNs >= TimeUnit.SECONDS.toNanos(maxSeconds);
            String obstacle;
            try {
                RestartCheck check = check(admin);
                if (check.ready() || isLast) return check;
                obstacle = check.problems().getFirst();
            } catch (Failure failure) {
                if (isLast || !(failure.getCause() instanceof RetriableException)) throw failure;
                obstacle = String.valueOf(failure.getMessage());
            }
            if (!obstacle.equals(shown)) output.warn("waiting: " + obstacle);
            shown = obstacle;
            LockSupport.parkNanos(POLL_NS);
        }
    }

    private static void print(RestartCheck check, PrintWriter out) {
        check.upgrade().print(out);
        Fields fields = new Fields(out, UpgradeStatus.NAME_WIDTH);
        check.problems().forEach(problem -> fields.print("PROBLEM", problem));
        check.warnings().forEach(warning -> fields.print("WARNING", warning));
        fields.print("HEALTH", check.ready() ? "all nodes respond, and all replicas are in sync" : "not ready");
        fields.print(
                "NEXT", check.ready() ? check.upgrade().nextStep() : "restart no other node until this check passes");
    }
}
