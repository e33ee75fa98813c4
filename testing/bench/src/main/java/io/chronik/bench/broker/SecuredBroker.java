package io.chronik.bench.broker;

import io.chronik.bench.load.SecuredAccess;
import io.chronik.bench.load.Target;
import io.chronik.bench.load.Topics;
import io.chronik.bench.load.UsersAndAcls;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// A single broker with an authorizer and three listeners: plaintext, whose clients may do everything, TLS, and
/// SASL without TLS.
public final class SecuredBroker implements Brokers {
    private static final String MECHANISM = "SCRAM-SHA-256";
    private static final String MASTER = "master";
    /// The one whom rules are for.
    public static final String USER = "user";

    public static final String MEMBER = "member";
    /// Of users who are there as long as the bench and listen to loopback.
    private static final String PASSWORD = "bench-only";

    private static final String PROTOCOL = "TLSv1.3";
    /// Kafka and Java clients agree on it when nobody says anything. Clients ask for nothing else, so that all brokers
    /// encrypt in the same way.
    private static final String CIPHERS = "TLS_AES_256_GCM_SHA384";

    private final BrokerProcess process;
    private final Target target;

    private SecuredBroker(BrokerProcess process, Target target) {
        this.process = process;
        this.target = target;
    }

    /// Starts one in an empty directory below `work`, and waits until it knows its users.
    public static SecuredBroker start(Recipe recipe, Path work) {
        Certificate certificate = Certificate.make(work);
        List<Integer> ports = BrokerProcess.freePorts(2);
        String tls = "127.0.0.1:" + ports.get(1);
        String login = "127.0.0.1:" + (ports.get(1) + 1);
        BrokerProcess process = BrokerProcess.start(
                recipe.with(settings(certificate)),
                work,
                NodePlacement.alone(ports.getFirst()).with(List.of("SSL://" + tls, "SASL_PLAINTEXT://" + login)));
        List<Long> pids = List.of(process.pid());
        Target open = new Target(
                process.bootstrap(),
                pids,
                Map.of(),
                Map.of(
                        SecuredAccess.TLS,
                        new Target(tls, pids, tlsClient(certificate), Map.of()),
                        SecuredAccess.LOGIN,
                        new Target(login, pids, client(MASTER), Map.of()),
                        SecuredAccess.LOGIN_UNDER_RULES,
                        new Target(login, pids, client(USER), Map.of()),
                        SecuredAccess.LOGIN_OF_MEMBER,
                        new Target(login, pids, client(MEMBER), Map.of())));
        Topics.await(() -> addUsers(open));
        return new SecuredBroker(process, open);
    }

    private static Map<String, String> settings(Certificate certificate) {
        return Map.of(
                "ssl.keystore.location",
                certificate.store().toString(),
                "ssl.keystore.type",
                "PKCS12",
                "ssl.keystore.password",
                Certificate.PASSWORD,
                "ssl.enabled.protocols",
                PROTOCOL,
                "sasl.enabled.mechanisms",
                MECHANISM,
                "listener.name.sasl_plaintext.scram-sha-256.sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required;",
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users",
                "User:ANONYMOUS;User:" + MASTER);
    }

    private static Map<String, String> tlsClient(Certificate certificate) {
        return Map.of(
                "security.protocol",
                "SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                certificate.trusted().toString(),
                "ssl.enabled.protocols",
                PROTOCOL,
                "ssl.cipher.suites",
                CIPHERS);
    }

    private static Map<String, String> client(String user) {
        return Map.of(
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                MECHANISM,
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user + "\" password=\""
                        + PASSWORD + "\";");
    }

    private static boolean addUsers(Target open) {
        try (UsersAndAcls rules = new UsersAndAcls(open)) {
            rules.addUser(MASTER, PASSWORD);
            rules.addUser(USER, PASSWORD);
            rules.addUser(MEMBER, PASSWORD);
            return true;
        } catch (IllegalStateException notYet) {
            return false;
        }
    }

    @Override
    public Target target() {
        return target;
    }

    @Override
    public void forgetPages() {
        process.forgetPages();
    }

    @Override
    public void pause() {
        process.pause();
    }

    @Override
    public void resume() {
        process.resume();
    }

    @Override
    public long sizeBytes() {
        return process.sizeBytes();
    }

    @Override
    public void close() {
        process.close();
    }
}
