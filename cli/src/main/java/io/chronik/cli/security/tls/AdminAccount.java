package io.chronik.cli.security.tls;

import io.chronik.admin.AdminResults;
import io.chronik.admin.Failure;
import io.chronik.admin.cluster.BrokerSettings;
import io.chronik.admin.security.UserAdmin;
import io.chronik.cli.client.AdministratorCommand;
import io.chronik.cli.security.user.PasswordGenerator;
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

/// Who may do everything, by a certificate or a password, and the settings that clients need for it.
final class AdminAccount {
    private static final String SUPER_USERS = "super.users";
    private static final int TIMEOUT_MS = 20_000;

    private final String name;
    private final SecurityDirectory keeping;
    private final StepLog steps;

    AdminAccount(String name, SecurityDirectory keeping, StepLog steps) {
        this.name = name;
        this.keeping = keeping;
        this.steps = steps;
    }

    /// Keeps a good certificate unless it is to be `renewed`.
    void certify(CertificateAuthority authority, Instant now, Duration life, boolean renewed) {
        Optional<X509Certificate> before = keeping.read(SecurityDirectory.ADMIN)
                .map(text -> Pems.certificates(
                        text, keeping.file(SecurityDirectory.ADMIN).toString()))
                .filter(chain -> !chain.isEmpty())
                .map(List::getFirst);
        boolean isGood = !renewed
                && before.filter(certificate -> authority.hasSigned(certificate)
                                && certificate.getNotAfter().toInstant().isAfter(now.plus(ClusterTlsSetup.SOON)))
                        .isPresent();
        if (isGood) {
            steps.report(
                    "administrator", "has a certificate, valid until " + ClusterTlsSetup.day(before.orElseThrow()));
            return;
        }
        CertificateAuthority.Identity identity = authority.client(name, now, life);
        keeping.write(SecurityDirectory.ADMIN, identity.pem());
        steps.report("administrator", "new certificate, valid until " + ClusterTlsSetup.day(identity.certificate()));
    }

    /// The password is on the disk before the cluster knows it.
    void makeUser(Admin admin) {
        List<ScramMechanism> known = UserAdmin.mechanisms(admin, name);
        Optional<String> kept = keeping.read(SecurityDirectory.PASSWORD);
        if (!known.isEmpty()) {
            if (kept.isEmpty())
                throw new Failure("user " + name + " already exists, but its password is not in " + keeping
                        + "; choose another administrator with --admin, or delete that user");
            steps.report(
                    "administrator",
                    "user " + name + " exists; its password is in " + keeping.file(SecurityDirectory.PASSWORD));
            if (known.containsAll(List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512))) return;
        }
        String password = kept.map(String::strip).orElseGet(PasswordGenerator::password);
        if (kept.isEmpty()) keeping.write(SecurityDirectory.PASSWORD, password + "\n");
        AdminResults.await(UserAdmin.set(admin, name, ScramMechanism.SCRAM_SHA_256, password));
        AdminResults.await(UserAdmin.set(admin, name, ScramMechanism.SCRAM_SHA_512, password));
        steps.report(
                "administrator",
                "password of user " + name + " set; it is in " + keeping.file(SecurityDirectory.PASSWORD));
    }

    /// Whoever may do everything already, by the settings of any node, stays so.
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

    /// As nodes read it from a certificate.
    private String certificateName() {
        return Pems.certificates(keeping.read(SecurityDirectory.ADMIN).orElse(""), SecurityDirectory.ADMIN)
                .getFirst()
                .getSubjectX500Principal()
                .getName();
    }

    /// Logs in as the administrator, and writes the settings for it when that works.
    ClientSettings open(String bootstrap) {
        ClientSettings settings = ClientSettings.byCertificate(
                bootstrap, keeping.file(SecurityDirectory.TRUSTED), keeping.file(SecurityDirectory.ADMIN));
        try (Admin own = Admin.create(properties(settings))) {
            var _ = UserAdmin.all(own);
        }
        keeping.write("admin.conf", settings.librdkafka());
        keeping.write("admin.py", settings.python());
        ClientSettings others =
                ClientSettings.byPassword(bootstrap, keeping.file(SecurityDirectory.TRUSTED), "USER", "PASSWORD");
        keeping.write("user.properties", others.java());
        keeping.write("user.conf", others.librdkafka());
        keeping.write("user.py", others.python());
        keeping.write(AdministratorCommand.PROPERTIES, settings.java());
        steps.report(
                "administrator",
                "authenticated successfully; the client properties are in "
                        + keeping.file(AdministratorCommand.PROPERTIES));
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
