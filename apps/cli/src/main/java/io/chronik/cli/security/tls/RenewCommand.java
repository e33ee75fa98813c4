package io.chronik.cli.security.tls;

import io.chronik.cli.security.user.PasswordGenerator;
import io.chronik.commands.client.AdministratorCommand;
import io.chronik.commands.client.ConnectedCommand;
import io.chronik.commands.client.TimeoutDiagnosis;
import io.chronik.metadata.MetadataVersions;
import io.chronik.protocol.Failure;
import java.net.ConnectException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.NetworkException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `chronik security renew`.
@Command(
        name = "renew",
        aliases = "rotate",
        description = {
            "Rotate the certificates of the nodes and the administrator.",
            "The administrator's earlier certificates are revoked; other connections are not interrupted."
                    + " It also works after they have expired, while the cluster has a"
                    + " quorum; otherwise see `chronik security admit`."
        },
        footer = {
            "",
            "Examples:",
            "  chronik security renew",
            "  chronik security renew --auto-renew    let the nodes renew their certificates from now on",
            "  chronik security renew --authority     also rotate the CA; the old one stays trusted",
            "  chronik security renew --retire        once all clients have the new authority.pem",
        })
public final class RenewCommand extends ConnectedCommand {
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

    @Option(
            names = "--no-revoke",
            description = "Keep the administrator's earlier certificates valid, because running programs use them.")
    private boolean keepsEarlier;

    @Option(names = "--new-password", description = "Also replace the administrator's password, and end its logins.")
    private boolean newPassword;

    @Mixin
    private final AutoRenewOption autoRenew = new AutoRenewOption();

    @Option(
            names = "--admin",
            paramLabel = "USER",
            defaultValue = "admin",
            description = "The administrator's user name, if admin.pem is lost (default: ${DEFAULT-VALUE}).")
    private String lostAdministrator = "admin";

    @Override
    protected void checkUsage() {
        if (newAuthority && retire)
            throw usage("--authority and --retire cannot be combined; run --authority first, and --retire"
                    + " once all clients have the new authority.pem");
        autoRenew.check(spec.commandLine());
        AdminAccount.checkName(lostAdministrator, spec.commandLine());
        directory.logIn(connection);
    }

    @Override
    public Integer call() {
        checkUsage();
        Instant now = Instant.now();
        StepLog steps = new StepLog(output);
        SecurityDirectory files = directory.open();
        String name = AdminAccount.certificateIn(files)
                .map(CertificateSigner::commonName)
                .orElse(lostAdministrator);
        AdminAccount account = new AdminAccount(name, files, steps);
        boolean isRotated = restoreAccess(account, now);
        try {
            Map<String, Object> client = ExpiredCertificates.acceptedBy(connection.clientProperties());
            try (Admin admin = Admin.create(client);
                    ClusterTlsSetup setup = new ClusterTlsSetup(admin, connection, files, steps, now)) {
                if (connection.isEncrypted()) setup.expectExpired(client);
                renew(setup, account, newAuthority && !isRotated, now);
                endEarlierAccess(admin, setup, account);
            }
        } catch (RuntimeException failure) {
            throw withRemedy(failure);
        }
        output.show(new Result(files.toString(), steps.done()), _ -> {});
        return 0;
    }

    /// Replaces what the command needs to connect, which may be expired, revoked or lost. Returns whether that
    /// included the CA.
    private boolean restoreAccess(AdminAccount account, Instant now) {
        SecurityDirectory files = account.files();
        CertificateAuthority authority = files.authority()
                .orElseThrow(() -> new Failure("no CA found in " + files
                        + "; pass its directory with --directory, or run `chronik security init`"));
        boolean rotates = newAuthority && authority.hasExpired(now);
        if (rotates) authority = rotate(authority, account, now);
        files.checkNotExpired(authority, now);
        if (files.read(SecurityDirectory.TRUSTED).isEmpty()) files.save(authority);
        account.certify(authority, now, directory.life(), true);
        connection.useWithoutFile(ClientSettings.javaByCertificate(
                files.file(SecurityDirectory.TRUSTED), files.file(SecurityDirectory.ADMIN)));
        return rotates;
    }

    private void renew(ClusterTlsSetup setup, AdminAccount account, boolean rotates, Instant now) {
        SecurityDirectory files = account.files();
        CertificateAuthority authority = setup.authority().orElseThrow();
        if (autoRenew.choice().orElse(false)) setup.checkCanRenewItself();
        if (rotates) authority = rotate(authority, account, now);
        if (retire) authority = withoutFormer(authority, setup);
        setup.trust(authority);
        setup.certify(authority, new ClusterTlsSetup.Terms(List.of(), directory.life(), autoRenew.choice(), true));
        setup.awaitServed();
        if (rotates || retire) account.certify(authority, now, directory.life(), true);
        if (retire) {
            setup.trustOnly(authority);
            files.save(authority);
        }
        if (files.read(AdministratorCommand.PROPERTIES).isEmpty()) {
            var _ = account.open(setup.bootstrap());
        }
        if (newAuthority)
            account.steps()
                    .report(
                            "clients",
                            "need the new " + files.file(SecurityDirectory.TRUSTED) + " before "
                                    + ClusterTlsSetup.day(authority.former().getFirst())
                                    + "; then run `chronik security renew --retire`");
    }

    /// Comes last, because it can close the connections of `admin`.
    private void endEarlierAccess(Admin admin, ClusterTlsSetup setup, AdminAccount account) {
        boolean canRevoke = setup.metadataVersion() >= MetadataVersions.IDENTITIES;
        if (newPassword) account.setPassword(admin, PasswordGenerator.password());
        else account.steps().report("administrator", "keeps its password; --new-password replaces it");
        if (newPassword && canRevoke) account.endLogins(setup.bootstrap());
        if (canRevoke && !keepsEarlier) account.revokeEarlierCertificates(setup.bootstrap());
        else
            account.steps()
                    .report(
                            "administrator",
                            "earlier certificates stay valid"
                                    + (canRevoke
                                            ? ""
                                            : "; to revoke them, run `chronik cluster upgrade finalize` and then this command"));
    }

    private static CertificateAuthority rotate(CertificateAuthority current, AdminAccount account, Instant now) {
        CertificateAuthority next = current.successor(now);
        account.files().save(next);
        account.steps()
                .report(
                        "authority",
                        "new CA created: " + account.files().file(SecurityDirectory.AUTHORITY)
                                + "; the old CA is still trusted");
        return next;
    }

    /// Old CAs are retired only if every node is online to get a new certificate.
    private static CertificateAuthority withoutFormer(CertificateAuthority current, ClusterTlsSetup setup) {
        List<Node> absent = setup.absent();
        if (!absent.isEmpty())
            throw new Failure("node " + absent.getFirst().id()
                    + " is offline, and its old certificate would be rejected; start it first, or decommission it"
                    + " with `chronik node remove`");
        return current.alone();
    }

    /// Nodes that reject each other's certificates have no quorum, and then either do not listen or do not respond.
    private RuntimeException withRemedy(RuntimeException failure) {
        boolean isTimeout = TimeoutDiagnosis.isTimeout(failure);
        boolean isCutOff = switch (failure.getCause()) {
            case ConnectException _, NetworkException _ -> true;
            case InvalidRequestException _ -> true; // An earlier release takes no certificate for another node.
            case null, default -> false;
        };
        if (!isTimeout && !isCutOff) return failure;
        return new Failure((isTimeout ? TimeoutDiagnosis.reason(connection) : failure.getMessage())
                + ". If nodes run but their certificates have expired, stop each, run `chronik security admit ID"
                + " --data-dir DIR`, start it, and then repeat `chronik security renew`");
    }
}
