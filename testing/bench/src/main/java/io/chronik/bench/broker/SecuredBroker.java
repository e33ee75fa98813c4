package io.chronik.bench.broker;

import io.chronik.bench.load.SecuredAccess;
import io.chronik.bench.load.Target;
import io.chronik.bench.load.Topics;
import io.chronik.bench.load.UsersAndAcls;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A broker or a cluster with an authorizer and four listeners: plaintext, whose clients may do everything, TLS, SASL,
/// and both. Nodes use TLS between them.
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

    private final BrokerCluster cluster;
    private final Target target;

    private SecuredBroker(BrokerCluster cluster, Target target) {
        this.cluster = cluster;
        this.target = target;
    }

    /// Starts the nodes in empty directories below `work`, and waits until they know their users.
    public static SecuredBroker start(Recipe recipe, Path work, int nodes) {
        Certificate certificate = Certificate.make(work);
        List<List<String>> listeners =
                Stream.generate(SecuredBroker::listeners).limit(nodes).toList();
        Recipe secured = recipe.with(settings(certificate));
        if (nodes > 1) secured = secured.with(betweenNodes(certificate));
        BrokerCluster cluster = BrokerCluster.startListening(secured, work, listeners);
        List<String> first = listeners.getFirst().stream()
                .map(listener -> listener.replaceFirst(".*://", ""))
                .toList();
        List<Long> pids = cluster.target().pids();
        String login = first.get(1);
        Map<String, String> application = new HashMap<>(tlsClient(certificate));
        application.putAll(client(UsersAndAcls.APPLICATION));
        application.put("security.protocol", "SASL_SSL");
        Target open = new Target(
                cluster.target().bootstrap(),
                pids,
                Map.of(),
                Map.of(
                        SecuredAccess.TLS,
                        new Target(first.get(0), pids, tlsClient(certificate), Map.of()),
                        SecuredAccess.LOGIN,
                        new Target(login, pids, client(MASTER), Map.of()),
                        SecuredAccess.LOGIN_UNDER_RULES,
                        new Target(login, pids, client(USER), Map.of()),
                        SecuredAccess.LOGIN_OF_MEMBER,
                        new Target(login, pids, client(MEMBER), Map.of()),
                        SecuredAccess.APPLICATION,
                        new Target(first.get(2), pids, application, Map.of())));
        try {
            Topics.await(() -> addUsers(open));
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
        return new SecuredBroker(cluster, open);
    }

    private static List<String> listeners() {
        List<Integer> pairs = BrokerProcess.freePorts(2);
        return List.of(
                "SSL://127.0.0.1:" + pairs.get(0),
                "SASL_PLAINTEXT://127.0.0.1:" + (pairs.get(0) + 1),
                "SASL_SSL://127.0.0.1:" + pairs.get(1));
    }

    private static Map<String, String> settings(Certificate certificate) {
        String scram = "org.apache.kafka.common.security.scram.ScramLoginModule required;";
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
                scram,
                "listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config",
                scram,
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users",
                "User:ANONYMOUS;User:" + MASTER);
    }

    /// Kafka replicates over the listener SSL, and Chronik over the controller listener.
    private static Map<String, String> betweenNodes(Certificate certificate) {
        return Map.of(
                "listener.security.protocol.map",
                "CONTROLLER:SSL,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL",
                "inter.broker.listener.name",
                "SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                certificate.trusted().toString());
    }

    public BrokerCluster cluster() {
        return cluster;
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
            rules.addUser(UsersAndAcls.APPLICATION, PASSWORD);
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
        cluster.forgetPages();
    }

    @Override
    public void pause() {
        cluster.pause();
    }

    @Override
    public void resume() {
        cluster.resume();
    }

    @Override
    public long sizeBytes() {
        return cluster.sizeBytes();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
