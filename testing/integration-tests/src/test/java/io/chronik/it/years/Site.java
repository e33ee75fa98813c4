package io.chronik.it.years;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.chronik.harness.Deadline;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.network.LoopbackNetwork;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.FileTrees;
import io.chronik.it.node.Node;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.awaitility.core.ConditionFactory;

/// Three secured nodes with an object store and a backup, on which everything has its default lifetime. As a [Node], it
/// is what the user `shop` sees, who may use the names that begin with `shop-`.
final class Site implements Node, AutoCloseable {
    private static final String SHOP_PASSWORD = "a password of the shop";

    private final Path directory = TempDirs.create("chronik-it-years");
    private final Path security = directory.resolve("security");
    private final Path administrator = directory.resolve("administrator.properties");
    private final ClusterProcess cluster;
    private Map<String, Object> shop = Map.of();
    private volatile Instant lastStart = Instant.now();

    Site(Path oldBuild) throws IOException {
        Files.writeString(backupKey(), Base64.getEncoder().encodeToString(new byte[32]));
        cluster = ClusterProcess.of(
                3,
                directory,
                new LoopbackNetwork(),
                node -> withTimers(node.defaultSettings())
                        .launcher(oldBuild)
                        .environment("CHRONIK_HEAP_OPTS", "-Xmx512m")
                        .environment(
                                "CHRONIK_OPTS",
                                NodeProcess.QUICK_START + " -Dchronik.child.jvm.flags=-XX:TieredStopAtLevel=1")
                        .set("chronik.sql.nice", "0")
                        .set("chronik.search.nice", "0")
                        .set("chronik.storage.url", storeUrl())
                        .set("chronik.backup.enable", "true")
                        .set("chronik.backup.key.file", backupKey().toString())
                        .set("delegation.token.secret.key", "the secret of the tokens")
                        // The controller's timers do not count a step, which looks like a pause of its process.
                        .set("delegation.token.expiry.check.interval.ms", "1000"));
    }

    /// The monotonic clock of `node` moves with the wall clock, unlike that of this process.
    static NodeProcess withTimers(NodeProcess node) {
        return node.environment("CLOCK_WALL_ONLY", "");
    }

    static ConditionFactory await(String what) {
        return ClusterProcess.await(what).pollInSameThread().dontCatchUncaughtExceptions();
    }

    /// Afterwards the administrator uses the password, because the certificate expires after a year.
    void startSecured(Path oldBuild) throws IOException {
        start();
        Command.run(
                        Deadline.get(),
                        List.of(oldBuild.toString(), "security", "init", "-d", security.toString(), "-b", bootstrap()))
                .expectSuccess();
        Path password = Files.writeString(directory.resolve("shop.password"), SHOP_PASSWORD);
        Files.writeString(
                administrator,
                login(
                        "admin",
                        Files.readString(security.resolve("admin.password")).strip()));
        await("the administrator's password")
                .untilAsserted(() -> chronik("security user set shop --password-file " + password));
        chronik("security acl add shop all topic:shop- group:shop- transactional-id:shop- -p prefixed");
        withCa("finish");
        cluster.clientsUse(settings(Files.readString(administrator)));
        shop = settings(login("shop", SHOP_PASSWORD));
    }

    private String login(String user, String password) throws IOException {
        return Files.readString(security.resolve("user.properties"))
                .replace("\"USER\"", '"' + user + '"')
                .replace("\"PASSWORD\"", '"' + password + '"');
    }

    private static Map<String, Object> settings(String text) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(text));
        Map<String, Object> settings = new HashMap<>();
        properties.forEach((name, value) -> settings.put(name.toString(), value));
        return settings;
    }

    /// Starts the nodes that do not run.
    void start() {
        cluster.start();
        lastStart = Instant.now();
        awaitInSync();
    }

    Instant lastStart() {
        return lastStart;
    }

    List<Integer> running() {
        return cluster.ids().stream().filter(id -> cluster.node(id).isAlive()).toList();
    }

    /// Every partition has a leader, and the nodes that run as its ISR.
    void awaitInSync() {
        await("all replicas in sync").untilAsserted(() -> {
            for (TopicDescription topic : Clients.get(
                            admin().describeTopics(topics()).allTopicNames())
                    .values()) {
                for (TopicPartitionInfo partition : topic.partitions()) {
                    assertThat(partition.leader())
                            .as("the leader of %s %s", topic.name(), partition)
                            .isNotNull();
                    assertThat(partition.isr().stream().map(node -> node.id()))
                            .as("the ISR of %s %s", topic.name(), partition)
                            .containsExactlyInAnyOrderElementsOf(running());
                }
            }
        });
    }

    Set<String> topics() {
        return Clients.get(
                admin().listTopics(new ListTopicsOptions().listInternal(true)).names());
    }

    /// With one partition, and the default number of replicas.
    TopicPartition create(String topic, Map<String, String> configs) {
        NewTopic wanted = new NewTopic(topic, Optional.of(1), Optional.empty()).configs(configs);
        Clients.get(admin().createTopics(List.of(wanted)).all());
        cluster.leaderOf(topic, 0);
        return new TopicPartition(topic, 0);
    }

    long offset(TopicPartition partition, OffsetSpec which) {
        return Clients.get(admin().listOffsets(Map.of(partition, which)).partitionResult(partition))
                .offset();
    }

    /// The files of a replica on the running nodes that have `text`.
    List<Path> filesWith(TopicPartition partition, String text) {
        return running().stream()
                .map(node -> cluster.partitionDirectory(node, partition.topic(), partition.partition()))
                .flatMap(replica -> FileTrees.containing(replica, text).stream())
                .toList();
    }

    /// Runs a command as the administrator, and returns its output. `more` are arguments that may have spaces.
    String chronik(String words, String... more) {
        return run(words + " --command-config " + administrator, more);
    }

    JsonNode json(String words) throws IOException {
        return new ObjectMapper().readTree(chronik(words + " -o json"));
    }

    /// Runs a `chronik security` command that needs the CA's key.
    String withCa(String words) {
        return run("security " + words + " --directory " + security);
    }

    private String run(String words, String... more) {
        return Cli.run(
                        cluster,
                        Stream.concat(Stream.of(words.split(" ")), Stream.of(more))
                                .toArray(String[]::new))
                .expectSuccess()
                .out();
    }

    ClusterProcess cluster() {
        return cluster;
    }

    Admin admin() {
        return cluster.admin();
    }

    Path directory() {
        return directory;
    }

    Path administrator() {
        return administrator;
    }

    Path store() {
        return directory.resolve("store");
    }

    String storeUrl() {
        return "file://" + store();
    }

    Path backupKey() {
        return directory.resolve("backup.key");
    }

    @Override
    public String bootstrap() {
        return cluster.bootstrap();
    }

    @Override
    public Map<String, Object> clientSettings() {
        return shop;
    }

    @Override
    public int port() {
        return cluster.port();
    }

    @Override
    public boolean isChronik() {
        return true;
    }

    @Override
    public void close() {
        cluster.close();
    }
}
