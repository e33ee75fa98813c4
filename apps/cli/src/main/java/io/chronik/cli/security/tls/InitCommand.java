package io.chronik.cli.security.tls;

import io.chronik.commands.client.AdministratorCommand;
import io.chronik.metadata.security.SecurityMode;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `chronik security init`.
@Command(
        name = "init",
        description = {
            "Enable TLS on a running cluster's existing ports.",
            "Creates a certificate authority (CA), a certificate for each node, and an administrator. Plaintext"
                    + " clients can still connect until you run `chronik security finish`. Safe to run again."
        },
        footer = {
            "",
            "Examples:",
            "  chronik security init",
            "  chronik security init --auto-renew",
            "  chronik security init --directory ~/shop --name kafka.shop.example",
        })
public final class InitCommand extends AdministratorCommand {
    private record Result(String directory, String security, List<StepLog.Step> steps, ClientSettings settings) {}

    @Mixin
    private final DirectoryOption directory = new DirectoryOption();

    @Mixin
    private final AutoRenewOption autoRenew = new AutoRenewOption();

    @Option(
            names = "--name",
            split = ",",
            paramLabel = "HOST",
            description = "An additional host name or IP address that clients use to reach the nodes. Can be repeated.")
    private List<String> hosts = List.of();

    @Option(
            names = "--admin",
            paramLabel = "USER",
            defaultValue = "admin",
            description = "The administrator's user name (default: ${DEFAULT-VALUE}).")
    private String administrator = "admin";

    @Override
    protected void checkUsage() {
        CertificateHosts.check(hosts, spec.commandLine());
        AdminAccount.checkName(administrator, spec.commandLine());
        autoRenew.check(spec.commandLine());
        directory.logIn(connection);
    }

    @Override
    protected int run(Admin admin) {
        Instant now = Instant.now();
        StepLog steps = new StepLog(output);
        SecurityDirectory files = directory.open();
        try (ClusterTlsSetup setup = new ClusterTlsSetup(admin, connection, files, steps, now)) {
            show(secure(admin, setup, files, steps, now), files);
        }
        return 0;
    }

    private Result secure(Admin admin, ClusterTlsSetup setup, SecurityDirectory files, StepLog steps, Instant now) {
        if (autoRenew.choice().orElse(false)) setup.checkCanRenewItself();
        CertificateAuthority authority = setup.authorityOrNew();
        setup.trust(authority);
        setup.certify(authority, new ClusterTlsSetup.Terms(hosts, directory.life(), autoRenew.choice(), false));
        AdminAccount account = new AdminAccount(administrator, files, steps);
        account.certify(authority, now, directory.life(), false);
        account.makeSuperUser(admin, setup.settings());
        account.makeUser(admin);
        String mode = setup.mode();
        if (mode.equals(SecurityMode.OFF)) {
            mode = SecurityMode.OPTIONAL;
            setup.turnOn(mode);
        }
        steps.report(
                "security",
                mode
                        + (mode.equals(SecurityMode.OPTIONAL)
                                ? ": TLS is enabled, and plaintext clients can still connect"
                                : ""));
        setup.awaitServed();
        ClientSettings settings = account.open(setup.bootstrap());
        return new Result(files.toString(), mode, steps.done(), settings);
    }

    private void show(Result result, SecurityDirectory files) {
        ClientSettings settings = result.settings;
        output.show(result, out -> {
            out.println();
            out.println("# Java, Kafka's tools, chronik --command-config: " + files.file("admin.properties"));
            out.print(settings.java());
            out.println();
            out.println("# librdkafka; kcat -F " + files.file("admin.conf") + " -L");
            out.print(settings.librdkafka());
            out.println();
            out.println("# Python (confluent-kafka): " + files.file("admin.py"));
            out.print(settings.python());
            out.println();
            out.println("Other clients need a user and password (chronik security user set NAME), the CA certificate "
                    + files.file(SecurityDirectory.TRUSTED));
            out.println(
                    "and client properties like those in " + files.file("user.properties") + ", user.conf or user.py.");
            if (result.security.equals(SecurityMode.OPTIONAL))
                out.println("Once all clients use TLS, and health probes and Prometheus use https://, run: chronik"
                        + " security finish");
        });
    }
}
