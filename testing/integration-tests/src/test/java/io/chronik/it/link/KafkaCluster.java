package io.chronik.it.link;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import io.chronik.it.node.Ports;
import io.chronik.it.node.Prerequisites;
import io.chronik.it.node.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/// Real Apache Kafka brokers from `kafka.sh`, each also a controller. Ids start at 1.
final class KafkaCluster implements Node, AutoCloseable {
    static final String ADMIN_PASSWORD = "the administrator's password";
    private static final String SCRIPT = Path.of("kafka.sh").toAbsolutePath().toString();

    private final List<Integer> ports;
    private final boolean isSecured;
    private final List<Service> brokers = new ArrayList<>();
    private final Admin admin;

    /// Starts the brokers without waiting for them. Skips the test if Kafka cannot be installed, except in CI.
    KafkaCluster(int count, Path directory) throws IOException {
        this(count, directory, false);
    }

    /// One broker with SASL and ACLs. Its super user is `admin`, and other users need SCRAM credentials.
    static KafkaCluster secured(Path directory) throws IOException {
        return new KafkaCluster(1, directory, true);
    }

    private KafkaCluster(int count, Path directory, boolean isSecured) throws IOException {
        this.isSecured = isSecured;
        Prerequisites.install("Apache Kafka", SCRIPT, "--install");
        Files.createDirectories(directory);
        ports = IntStream.range(0, count).mapToObj(_ -> Ports.free(2)).toList();
        for (int id = 1; id <= count; id++) {
            List<String> command = new ArrayList<>(List.of(
                    "env",
                    "KAFKA_JVM_OPTS=-Xmx384m -XX:TieredStopAtLevel=1",
                    SCRIPT,
                    ports.get(id - 1).toString(),
                    directory.resolve("broker-" + id).toString()));
            command.addAll(settings(id));
            if (isSecured) command.addAll(securitySettings(ports.get(id - 1)));
            brokers.add(new Service(directory.resolve("broker-" + id + ".log"), command).start());
        }
        admin = Clients.admin(this, "request.timeout.ms", 10_000, "default.api.timeout.ms", 25_000);
    }

    private List<String> settings(int id) {
        int count = ports.size();
        String voters = IntStream.range(0, count)
                .mapToObj(index -> (index + 1) + "@" + HOST + ":" + (ports.get(index) + 1))
                .collect(Collectors.joining(","));
        return List.of(
                "node.id=" + id,
                "controller.quorum.voters=" + voters,
                "default.replication.factor=" + count,
                "min.insync.replicas=" + (count / 2 + 1),
                "offsets.topic.replication.factor=" + count,
                "offsets.topic.num.partitions=2",
                "transaction.state.log.replication.factor=" + count,
                "transaction.state.log.min.isr=" + (count / 2 + 1),
                "transaction.state.log.num.partitions=2",
                "log.cleaner.backoff.ms=200",
                "log.cleaner.dedupe.buffer.size=4194304",
                "log.initial.task.delay.ms=0",
                "num.network.threads=1",
                "num.io.threads=2");
    }

    private static List<String> securitySettings(int port) {
        String listener = "listener.name.sasl_plaintext.";
        return List.of(
                "listeners=SASL_PLAINTEXT://%s:%d,CONTROLLER://%s:%d".formatted(HOST, port, HOST, port + 1),
                "listener.security.protocol.map=SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                "inter.broker.listener.name=SASL_PLAINTEXT",
                "sasl.mechanism.inter.broker.protocol=PLAIN",
                "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512",
                listener + "plain.sasl.jaas.config=" + PlainLoginModule.class.getName()
                        + " required username=admin password=\"%1$s\" user_admin=\"%1$s\";".formatted(ADMIN_PASSWORD),
                listener + "scram-sha-512.sasl.jaas.config=" + ScramLoginModule.class.getName() + " required;",
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users=User:admin;User:ANONYMOUS");
    }

    /// The properties of a client of a secured cluster, as the text of a file.
    static String login(String mechanism, String user, String password) {
        Class<?> module = mechanism.equals("PLAIN") ? PlainLoginModule.class : ScramLoginModule.class;
        return """
                security.protocol=SASL_PLAINTEXT
                sasl.mechanism=%s
                sasl.jaas.config=%s required username="%s" password="%s";
                """.formatted(mechanism, module.getName(), user, password);
    }

    @Override
    public Map<String, Object> clientSettings() {
        if (!isSecured) return Map.of();
        return login("PLAIN", "admin", ADMIN_PASSWORD)
                .lines()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(setting -> setting[0], setting -> setting[1]));
    }

    /// Waits until every broker is registered and every replica is in sync.
    KafkaCluster awaitHealthy() {
        ClusterProcess.await("a healthy Kafka cluster")
                .pollInterval(Duration.ofMillis(200))
                .until(() -> Clients.get(admin.describeCluster().nodes()).size() == ports.size() && isInSync());
        return this;
    }

    private boolean isInSync() {
        var names = Clients.get(
                admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
        return Clients.get(admin.describeTopics(names).allTopicNames()).values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(each -> each.isr().size() == each.replicas().size());
    }

    Service broker(int id) {
        return brokers.get(id - 1);
    }

    Admin admin() {
        return admin;
    }

    @Override
    public int port() {
        return ports.getFirst();
    }

    @Override
    public String bootstrap() {
        return ports.stream().map(port -> HOST + ":" + port).collect(Collectors.joining(","));
    }

    @Override
    public boolean isChronik() {
        return false;
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
        brokers.forEach(Service::kill);
    }
}
