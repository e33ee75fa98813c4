package io.chronik.cli.security.tls;

import io.chronik.admin.Failure;
import io.chronik.cli.client.AdministratorCommand;
import io.chronik.metadata.security.SecurityMode;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `chronik security finish`.
@Command(
        name = "finish",
        description = "Take TLS only, from clients, between nodes and for HTTP, after a look whether every node speaks"
                + " it. Who still comes without it is shut out, also probes and Prometheus.",
        footer = {"", "Examples:", "  chronik security finish --dry-run", "  chronik security finish"})
public final class FinishCommand extends AdministratorCommand {
    private record Result(String security, List<StepLog.Step> steps) {}

    @Mixin
    private final DirectoryOption directory = new DirectoryOption();

    @Option(names = "--dry-run", description = "Look whether it can be done, and change nothing.")
    private boolean dryRun;

    @Override
    protected void checkUsage() {
        directory.logIn(connection);
    }

    @Override
    protected int run(Admin admin) {
        if (!String.valueOf(connection.clientProperties().get("security.protocol"))
                .endsWith("SSL"))
            throw new Failure("this command comes without TLS itself, and would be shut out; name the administrator's"
                    + " settings with --command-config, or the directory of `chronik security init` with --directory");
        StepLog steps = new StepLog(output);
        String now;
        try (ClusterTlsSetup securing =
                new ClusterTlsSetup(admin, connection, directory.open(), steps, Instant.now())) {
            now = finish(securing, steps);
        }
        output.show(new Result(now, steps.done()), _ -> {});
        return 0;
    }

    /// What `chronik.security` is then.
    private String finish(ClusterTlsSetup securing, StepLog steps) {
        CertificateAuthority authority =
                securing.authority().orElseThrow(() -> new Failure("run `chronik security init` first"));
        String before = securing.mode();
        if (before.equals(SecurityMode.OFF))
            throw new Failure("run `chronik security init` first: chronik.security is off");
        securing.awaitServed(authority);
        if (dryRun) {
            steps.report("security", "can be required; it is " + before);
            return before;
        }
        if (!before.equals(SecurityMode.REQUIRED)) securing.turnOn(SecurityMode.REQUIRED);
        securing.awaitClosed();
        steps.report("security", "required: nobody comes in without TLS, nor by http://");
        return SecurityMode.REQUIRED;
    }
}
