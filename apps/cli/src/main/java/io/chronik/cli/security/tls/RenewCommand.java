package io.chronik.cli.security.tls;

import io.chronik.commands.client.AdministratorCommand;
import io.chronik.protocol.Failure;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `chronik security renew`.
@Command(
        name = "renew",
        aliases = "rotate",
        description = {
            "Rotate the certificates of the nodes and the administrator.",
            "Open connections are not interrupted."
        },
        footer = {
            "",
            "Examples:",
            "  chronik security renew",
            "  chronik security renew --authority     also rotate the CA; the old one stays trusted",
            "  chronik security renew --retire        once all clients have the new authority.pem",
        })
public final class RenewCommand extends AdministratorCommand {
    private record Result(String directory, List<StepLog.Step> steps) {}

    @Mixin
    private final DirectoryOption directory = new DirectoryOption();

    @Option(
            names = {"--authority", "--ca"},
            description =
                    "Also create a new certificate authority (CA). The old CA stays trusted until you use --retire.")
    private boolean newAuthority;

    @Option(names = "--retire", description = "Stop trusting all CAs except the current one in this directory.")
    private boolean retire;

    @Override
    protected void checkUsage() {
        if (newAuthority && retire)
            throw usage("--authority and --retire cannot be combined; run --authority first, and --retire"
                    + " once all clients have the new authority.pem");
        directory.logIn(connection);
    }

    @Override
    protected int run(Admin admin) {
        Instant now = Instant.now();
        StepLog steps = new StepLog(output);
        SecurityDirectory files = directory.open();
        try (ClusterTlsSetup setup = new ClusterTlsSetup(admin, connection, files, steps, now)) {
            renew(setup, files, steps, now);
        }
        output.show(new Result(files.toString(), steps.done()), _ -> {});
        return 0;
    }

    private void renew(ClusterTlsSetup setup, SecurityDirectory files, StepLog steps, Instant now) {
        CertificateAuthority authority = next(
                setup.authority()
                        .orElseThrow(() -> new Failure("no CA found in " + files
                                + "; pass its directory with --directory, or run `chronik security init`")),
                setup,
                files,
                steps,
                now);
        setup.trust(authority);
        setup.certify(authority, List.of(), directory.life(), true);
        setup.awaitServed(authority);
        new AdminAccount(administrator(files), files, steps).certify(authority, now, directory.life(), true);
        if (retire) {
            setup.trustOnly(authority);
            files.save(authority);
        }
        if (newAuthority)
            steps.report(
                    "clients",
                    "need the new " + files.file(SecurityDirectory.TRUSTED) + " before "
                            + ClusterTlsSetup.day(authority.former().getFirst())
                            + "; then run `chronik security renew --retire`");
    }

    /// Returns the CA that signs from now on. Old CAs are retired only if every node is online to get a new
    /// certificate.
    private CertificateAuthority next(
            CertificateAuthority current, ClusterTlsSetup setup, SecurityDirectory files, StepLog steps, Instant now) {
        if (newAuthority) {
            CertificateAuthority next = current.successor(now);
            files.save(next);
            steps.report(
                    "authority",
                    "new CA created: " + files.file(SecurityDirectory.AUTHORITY) + "; the old CA is still trusted");
            return next;
        }
        if (!retire) return current;
        List<Node> absent = setup.absent();
        if (!absent.isEmpty())
            throw new Failure("node " + absent.getFirst().id()
                    + " is offline, and its old certificate would be rejected; start it first, or decommission it"
                    + " with `chronik node remove`");
        return current.alone();
    }

    private static String administrator(SecurityDirectory files) {
        return files.read(SecurityDirectory.ADMIN)
                .map(text -> CertificateSigner.commonName(
                        Pems.certificates(text, SecurityDirectory.ADMIN).getFirst()))
                .orElse("admin");
    }
}
