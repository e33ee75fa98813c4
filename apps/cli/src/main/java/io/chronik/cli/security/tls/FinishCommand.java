package io.chronik.cli.security.tls;

import io.chronik.commands.client.AdministratorCommand;
import io.chronik.metadata.security.SecurityMode;
import io.chronik.protocol.Failure;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `chronik security finish`.
@Command(
        name = "finish",
        description = {
            "Require TLS for clients, between nodes and for HTTP.",
            "First checks that every node serves TLS. Afterwards all plaintext connections are rejected,"
                    + " including those of health probes and Prometheus."
        },
        footer = {"", "Examples:", "  chronik security finish --dry-run", "  chronik security finish"})
public final class FinishCommand extends AdministratorCommand {
    private record Result(String security, List<StepLog.Step> steps) {}

    @Mixin
    private final DirectoryOption directory = new DirectoryOption();

    @Option(names = "--dry-run", description = "Run the checks without changing anything.")
    private boolean dryRun;

    @Override
    protected void checkUsage() {
        directory.logIn(connection);
    }

    @Override
    protected int run(Admin admin) {
        if (!String.valueOf(connection.clientProperties().get("security.protocol"))
                .endsWith("SSL"))
            throw new Failure(
                    "this command is connected without TLS and would lock itself out; pass the administrator's"
                            + " client properties with --command-config, or the directory that `chronik security init`"
                            + " created with --directory");
        StepLog steps = new StepLog(output);
        String now;
        try (ClusterTlsSetup setup = new ClusterTlsSetup(admin, connection, directory.open(), steps, Instant.now())) {
            now = finish(setup, steps);
        }
        output.show(new Result(now, steps.done()), _ -> {});
        return 0;
    }

    /// Returns the resulting value of `chronik.security`.
    private String finish(ClusterTlsSetup setup, StepLog steps) {
        if (setup.authority().isEmpty()) throw new Failure("no CA found; run `chronik security init` first");
        String before = setup.mode();
        if (before.equals(SecurityMode.OFF))
            throw new Failure("chronik.security is off; run `chronik security init` first");
        setup.awaitServed();
        if (dryRun) {
            steps.report("security", "ready to require TLS; currently " + before);
            return before;
        }
        if (!before.equals(SecurityMode.REQUIRED)) setup.turnOn(SecurityMode.REQUIRED);
        setup.awaitClosed();
        steps.report("security", "required: plaintext connections are rejected, including http://");
        return SecurityMode.REQUIRED;
    }
}
