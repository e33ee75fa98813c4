package io.chronik.cli.security.tls;

import io.chronik.admin.cluster.BrokerSettings;
import io.chronik.admin.security.UserAdmin;
import io.chronik.cli.security.user.PasswordGenerator;
import io.chronik.commands.client.AdministratorCommand;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.protocol.identity.IdentityRequest;
import io.chronik.protocol.identity.IdentityResponse;
import java.io.IOException;
import java.io.StringReader;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.SecurityUtils;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/// Sets up the administrator: a super user with a client certificate, a SCRAM password, and client properties
/// files.
record AdminAccount(String name, SecurityDirectory files, StepLog steps) {
    private static final String SUPER_USERS = "super.users";
    private static final int TIMEOUT_MS = 20_000;

    static void checkName(String name, CommandLine command) {
        if (!name.matches("[\\w.@-]{1,64}"))
            throw new ParameterException(
                    command, "--admin " + name + " is not a valid user name; use 1 to 64 letters, digits and . _ - @");
    }

    static Optional<X509Certificate> certificateIn(SecurityDirectory files) {
        return files.read(SecurityDirectory.ADMIN)
                .map(text -> Pems.certificates(
                        text, files.file(SecurityDirectory.ADMIN).toString()))
                .filter(chain -> !chain.isEmpty())
                .map(List::getFirst);
    }

    /// Issues a client certificate. A valid existing one is kept unless `renewed` is set.
    void certify(CertificateAuthority authority, Instant now, Duration life, boolean renewed) {
        Optional<X509Certificate> before = certificateIn(files);
        boolean isGood = !renewed
                && before.filter(certificate -> authority.hasSigned(certificate)
                                && certificate.getNotAfter().toInstant().isAfter(now.plus(ClusterTlsSetup.SOON)))
                        .isPresent();
        if (isGood) {
            steps.report(
                    "administrator", "has a certificate, valid until " + ClusterTlsSetup.day(before.orElseThrow()));
            return;
        }
        Instant issued =
                before.map(old -> CertificateSigner.timeOfSuccessor(old, now)).orElse(now);
        CertificateAuthority.Identity identity = authority.client(name, issued, life);
        files.write(SecurityDirectory.ADMIN, identity.pem());
        steps.report("administrator", "new certificate, valid until " + ClusterTlsSetup.day(identity.certificate()));
    }

    /// Connects with the saved certificate, so the earlier ones are revoked only if it works.
    void revokeEarlierCertificates(String bootstrap) {
        long beforeMs =
                certificateIn(files).orElseThrow().getNotBefore().toInstant().toEpochMilli();
        try (ExtensionClient client = connect(bootstrap)) {
            // The nodes may map the certificate's name to another.
            var self = (IdentityResponse.Identity)
                    client.send(IdentityRequest.extension(), new IdentityRequest.DescribeIdentity(Optional.empty()));
            String user = SecurityUtils.parseKafkaPrincipal(self.principal()).getName();
            var _ = client.send(IdentityRequest.extension(), new IdentityRequest.RevokeCertificates(user, beforeMs));
        }
        steps.report(
                "administrator",
                "earlier certificates are revoked; copy " + SecurityDirectory.ADMIN + " to their other users");
    }

    void endLogins(String bootstrap) {
        try (ExtensionClient client = connect(bootstrap)) {
            var _ = client.send(
                    IdentityRequest.extension(), new IdentityRequest.RevokeLogins(List.of(), Optional.of(name)));
        }
    }

    private ExtensionClient connect(String bootstrap) {
        return new ExtensionClient(Utils.propsToMap(properties(clientSettings(bootstrap))));
    }

    private ClientSettings clientSettings(String bootstrap) {
        return ClientSettings.byCertificate(
                bootstrap, files.file(SecurityDirectory.TRUSTED), files.file(SecurityDirectory.ADMIN));
    }

    /// Creates the SCRAM user.
    void makeUser(Admin admin) {
        List<ScramMechanism> known = UserAdmin.mechanisms(admin, name);
        Optional<String> kept = files.read(SecurityDirectory.PASSWORD);
        if (!known.isEmpty()) {
            if (kept.isEmpty())
                throw new Failure("user " + name + " already exists, but its password is not in " + files
                        + "; choose another administrator with --admin, or delete that user");
            steps.report(
                    "administrator",
                    "user " + name + " exists; its password is in " + files.file(SecurityDirectory.PASSWORD));
            if (known.containsAll(List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512))) return;
        }
        setPassword(admin, kept.map(String::strip).orElseGet(PasswordGenerator::password));
    }

    /// The password is saved to disk before it is set in the cluster, so that it cannot be lost.
    void setPassword(Admin admin, String password) {
        files.write(SecurityDirectory.PASSWORD, password + "\n");
        AdminResults.await(UserAdmin.set(admin, name, ScramMechanism.SCRAM_SHA_256, password));
        AdminResults.await(UserAdmin.set(admin, name, ScramMechanism.SCRAM_SHA_512, password));
        steps.report(
                "administrator",
                "password of user " + name + " set; it is in " + files.file(SecurityDirectory.PASSWORD));
    }

    /// Adds the administrator to `super.users`, and keeps the super users that any node already has.
    void makeSuperUser(Admin admin, List<Map<String, String>> settingsOfNodes) {
        Set<String> all = new LinkedHashSet<>();
        for (Map<String, String> settings : settingsOfNodes)
            Arrays.stream(settings.getOrDefault(SUPER_USERS, "").split(";", -1))
                    .map(String::strip)
                    .filter(one -> !one.isEmpty())
                    .forEach(all::add);
        List<String> own = List.of("User:" + name, "User:" + certificateName());
        if (all.containsAll(own)) {
            steps.report("administrator", "is already a super user");
            return;
        }
        all.addAll(own);
        BrokerSettings.setForAll(admin, SUPER_USERS, String.join(";", all));
        steps.report("administrator", "is now a super user (" + SUPER_USERS + ")");
    }

    /// The certificate's distinguished name, which nodes use as the principal name.
    private String certificateName() {
        return Pems.certificates(files.read(SecurityDirectory.ADMIN).orElse(""), SecurityDirectory.ADMIN)
                .getFirst()
                .getSubjectX500Principal()
                .getName();
    }

    /// Checks that the administrator can authenticate, and then writes the client properties files.
    ClientSettings open(String bootstrap) {
        ClientSettings settings = clientSettings(bootstrap);
        try (Admin own = Admin.create(properties(settings))) {
            var _ = UserAdmin.all(own);
        }
        files.write("admin.conf", settings.librdkafka());
        files.write("admin.py", settings.python());
        ClientSettings others =
                ClientSettings.byPassword(bootstrap, files.file(SecurityDirectory.TRUSTED), "USER", "PASSWORD");
        files.write("user.properties", others.java());
        files.write("user.conf", others.librdkafka());
        files.write("user.py", others.python());
        files.write(AdministratorCommand.PROPERTIES, settings.java());
        steps.report(
                "administrator",
                "authenticated successfully; the client properties are in "
                        + files.file(AdministratorCommand.PROPERTIES));
        return settings;
    }

    private static Properties properties(ClientSettings settings) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(settings.java()));
        } catch (IOException e) {
            throw new IllegalStateException("reading a string cannot fail", e);
        }
        properties.put("client.id", "chronik-cli");
        properties.put("enable.metrics.push", "false");
        properties.put("default.api.timeout.ms", TIMEOUT_MS);
        properties.put("request.timeout.ms", TIMEOUT_MS);
        return properties;
    }
}
