package io.chronik.cli.security.tls;

import io.chronik.cli.client.AdministratorCommand;
import io.chronik.metadata.security.SecurityMode;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `chronik security init`.
@Command(
        name = "init",
        description = "Let a running cluster take TLS on the ports that it has, besides what it takes now: makes an"
                + " authority, the nodes' certificates and an administrator. Can be repeated at any time.",
        footer = {
            "",
            "Examples:",
            "  chronik security init",
            "  chronik security init --directory ~/shop --name kafka.shop.example",
        })
public final class InitCommand extends AdministratorCommand {
    private record Result(String directory, String security, List<StepLog.Step> steps, ClientSettings settings) {}

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Mixin
    private final DirectoryOption directory = new DirectoryOption();

    @Option(
            names = "--name",
            split = ",",
            paramLabel = "HOST",
            description = "Another name or address by which clients reach the nodes; can be repeated.")
    private List<String> hosts = List.of();

    @Option(
            names = "--admin",
            paramLabel = "USER",
            defaultValue = "admin",
            description = "What the administrator is called (default: ${DEFAULT-VALUE}).")
    private String administrator = "admin";

    @Override
    protected void checkUsage() {
        CertificateHosts.check(hosts, spec.commandLine());
        if (!administrator.matches("[\\w.@-]{1,64}"))
            throw new ParameterException(
                    spec.commandLine(), "--admin " + administrator + " may have letters, digits and . _ - @ only");
        directory.logIn(connection);
    }

    @Override
    protected int run(Admin admin) {
        Instant now = Instant.now();
        StepLog steps = new StepLog(output);
        SecurityDirectory keeping = directory.open();
        try (ClusterTlsSetup securing = new ClusterTlsSetup(admin, connection, keeping, steps, now)) {
            show(secure(admin, securing, keeping, steps, now), keeping);
        }
        return 0;
    }

    private Result secure(
            Admin admin, ClusterTlsSetup securing, SecurityDirectory keeping, StepLog steps, Instant now) {
        CertificateAuthority authority = securing.authorityOrNew();
        securing.trust(authority);
        securing.certify(authority, hosts, directory.life(), false);
        AdminAccount own = new AdminAccount(administrator, keeping, steps);
        own.certify(authority, now, directory.life(), false);
        own.makeSuperUser(admin, securing.settings());
        own.makeUser(admin);
        String mode = securing.mode();
        if (mode.equals(SecurityMode.OFF)) {
            mode = SecurityMode.OPTIONAL;
            securing.turnOn(mode);
        }
        steps.report(
                "security",
                mode + (mode.equals(SecurityMode.OPTIONAL) ? ": clients come by TLS, or without as before" : ""));
        securing.awaitServed(authority);
        ClientSettings settings = own.open(securing.bootstrap());
        return new Result(keeping.toString(), mode, steps.done(), settings);
    }

    private void show(Result result, SecurityDirectory keeping) {
        ClientSettings settings = result.settings;
        output.show(result, out -> {
            out.println();
            out.println("# Java, Kafka's tools, chronik --command-config: " + keeping.file("admin.properties"));
            out.print(settings.java());
            out.println();
            out.println("# librdkafka; kcat -F " + keeping.file("admin.conf") + " -L");
            out.print(settings.librdkafka());
            out.println();
            out.println("# Python (confluent-kafka): " + keeping.file("admin.py"));
            out.print(settings.python());
            out.println();
            out.println("Others need a name and a password (chronik security user set NAME), the file "
                    + keeping.file(SecurityDirectory.TRUSTED));
            out.println("and settings as in " + keeping.file("user.properties") + ", user.conf or user.py.");
            if (result.security.equals(SecurityMode.OPTIONAL))
                out.println("When all clients come by TLS, probes and Prometheus by https://: chronik security finish");
        });
    }
}
