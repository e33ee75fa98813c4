package io.chronik.it.history;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.harness.Deadline;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.network.LoopbackNetwork;
import io.chronik.it.fault.FaultyDisk;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.Node;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Program;
import io.chronik.it.node.TempDirs;
import io.chronik.it.registry.RegistryHttp;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.core.ConditionFactory;

/// Three nodes with an object store and a backup, and a standby node that mirrors them. Rows use it concurrently; only
/// the trial's own thread starts and stops nodes.
final class Site implements AutoCloseable {
    static final String LINK = "primary";

    /// The node that is down when one is. It is the preferred leader of all rows' topics.
    static final int ABSENT = 3;

    /// The node whose replicas forget a producer soon. The others keep producers through every event.
    static final int FORGETFUL = 1;

    /// Starting the children takes much of the time, and they need many of the node's classes.
    private static final String CHILD_FLAGS = "-Dchronik.child.jvm.flags=" + NodeProcess.QUICK_START + " -XX:AOTCache="
            + Program.home().resolve("lib/classes.aot");

    private final Path directory = TempDirs.create("chronik-it-history");
    private final List<ClusterProcess> clusters = new ArrayList<>();
    private final Map<ClusterProcess, FaultyDisk> disks = new HashMap<>();
    private final NodeProcess standby =
            quick(Nodes.quick(NodeProcess.in(directory.resolve("standby")))).set("chronik.sql.enable", "false");
    private final FileReader files = new FileReader();
    private final Map<String, String> schemasById = new ConcurrentHashMap<>();
    private final SharedRun<Command.Result> backup = new SharedRun<>(() -> run("backup now"));
    private final SharedRun<Command.Result> backupCheck =
            new SharedRun<>(() -> Cli.run("backup", "verify", "--url", storeUrl()));
    private final SharedRun<Command.Result> health = new SharedRun<>(() -> run("cluster health -o json"));
    private final Map<String, SharedRun<JsonNode>> statuses = new ConcurrentHashMap<>();
    private volatile ClusterProcess cluster = newCluster();

    /// All its nodes run the last release. They have no authorizer, with which it rejects anonymous Iceberg readers.
    static Site ofLastRelease() {
        Site site = new Site();
        Path release = Program.lastRelease();
        Stream.concat(Stream.of(site.standby), site.cluster.ids().stream().map(site.cluster::node))
                .forEach(node -> node.launcher(release)
                        .set("authorizer.class.name", "")
                        .environment("CHRONIK_CLASS_ARCHIVE", "off"));
        return site;
    }

    /// The deadline follows the load, which changes during so long a test.
    static ConditionFactory await(String what) {
        return ClusterProcess.await(what)
                .atMost(Deadline.get())
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollInterval((tries, _) -> Duration.ofMillis(Math.min(100L * tries, 1_000)));
    }

    /// With a store of its own. It is not started.
    ClusterProcess newCluster() {
        Path home = directory.resolve("cluster-" + clusters.size());
        ClusterProcess created = ClusterProcess.of(
                3,
                home,
                new LoopbackNetwork(),
                node -> quick(node)
                        .set("chronik.storage.url", "file://" + home.resolve("store"))
                        .set("chronik.backup.enable", "true")
                        .set("chronik.backup.interval.ms", "3600000")
                        .set("chronik.storage.upload.interval.ms", "3600000")
                        .set("remote.log.manager.task.interval.ms", "1000")
                        .set("chronik.sql.parquet.settle.ms", "1500")
                        .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                        .set("allow.everyone.if.no.acl.found", "true")
                        .jvm(CHILD_FLAGS));
        created.node(FORGETFUL).set("producer.id.expiration.ms", "20000");
        NodeProcess absent = created.node(ABSENT);
        FaultyDisk disk = FaultyDisk.compile(home.resolve("disk"), absent.dataDir());
        disk.under(absent);
        disks.put(created, disk);
        clusters.add(created);
        return created;
    }

    private static NodeProcess quick(NodeProcess node) {
        return node.set("auto.create.topics.enable", "false")
                .set("auto.leader.rebalance.enable", "false")
                .set("log.retention.ms", "-1")
                .set("log.retention.check.interval.ms", "2000")
                .set("log.cleaner.backoff.ms", "1000")
                .set("share.coordinator.state.topic.num.partitions", "2")
                .set("group.share.min.heartbeat.interval.ms", "500")
                .set("group.share.heartbeat.interval.ms", "500")
                .environment("AWS_EC2_METADATA_DISABLED", "true");
    }

    /// Starts all nodes that are down.
    void start() {
        CompletableFuture<Boolean> isReady = standby.isAlive() ? completedFuture(true) : standby.launch();
        cluster.start();
        assertThat(Clients.get(isReady)).as("the standby has started").isTrue();
        cluster.awaitHealthy(3);
    }

    void moveTo(ClusterProcess successor) {
        cluster.close();
        cluster = successor;
    }

    /// Has `target` mirror the rows' topics, but not their dead letters.
    static void link(Node target, Node source) {
        await("a link")
                .untilAsserted(
                        () -> run(target, "link create " + LINK + " --topics row* --source " + source.bootstrap())
                                .expectSuccess());
    }

    /// Gives the standby a new link and new mirrors, as the manual says after a failover.
    void linkAgain() {
        if (http(standby).get("/v1/links/" + LINK).status() != 404) {
            // The link may add the mirror of a new topic in between.
            await("the end of the link").untilAsserted(() -> {
                run(standby, "link promote --force " + LINK);
                run(standby, "link delete " + LINK).expectSuccess();
            });
        }
        deleteGroupsAndTopics(standby, _ -> true);
        link(standby, cluster);
    }

    /// Makes room for the next rows.
    void clear() {
        deleteGroupsAndTopics(cluster, _ -> true);
    }

    /// Leaves share groups alone.
    static void deleteGroupsAndTopics(Node cluster, Predicate<String> isDeleted) {
        try (Admin admin = Clients.admin(cluster)) {
            List<String> groups = Clients.get(admin.listGroups(ListGroupsOptions.forConsumerGroups())
                            .all())
                    .stream()
                    .map(GroupListing::groupId)
                    .toList();
            Clients.get(admin.deleteConsumerGroups(groups).all());
            List<String> topics = Clients.get(admin.listTopics().names()).stream()
                    .filter(isDeleted)
                    .toList();
            Clients.get(admin.deleteTopics(topics).all());
        }
    }

    ClusterProcess cluster() {
        return cluster;
    }

    /// That of [#ABSENT].
    FaultyDisk disk() {
        return requireNonNull(disks.get(cluster));
    }

    Admin admin() {
        return cluster.admin();
    }

    NodeProcess standby() {
        return standby;
    }

    List<Integer> liveIds() {
        return cluster.ids().stream().filter(id -> cluster.node(id).isAlive()).toList();
    }

    List<NodeProcess> liveNodes() {
        return liveIds().stream().map(cluster::node).toList();
    }

    /// A node that stays up, and the one that is down during an outage. The third would only cost time.
    List<NodeProcess> queriedNodes() {
        return Stream.of(1, ABSENT)
                .map(cluster::node)
                .filter(NodeProcess::isAlive)
                .toList();
    }

    /// Of node 1, which no row sees down.
    RegistryHttp http() {
        return http(cluster.node(1));
    }

    static RegistryHttp http(NodeProcess node) {
        return RegistryHttp.at(node.httpAddress()).with("Content-Type", "application/json");
    }

    Command.Result run(String line) {
        return run(cluster, line);
    }

    static Command.Result run(Node node, String line) {
        return Cli.run(node, line.split(" "));
    }

    /// Repeats a command until it succeeds, and returns its output.
    String chronik(String line) {
        return await(line)
                .until(() -> run(line), result -> result.exitCode() == 0)
                .out();
    }

    void configure(ConfigResource.Type type, String name, Map<String, String> configs) {
        List<AlterConfigOp> changes = configs.entrySet().stream()
                .map(config -> new AlterConfigOp(
                        new ConfigEntry(config.getKey(), config.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        await("the settings of " + name)
                .untilAsserted(() ->
                        Clients.get(admin().incrementalAlterConfigs(Map.of(new ConfigResource(type, name), changes))
                                .all()));
    }

    /// Returns when all nodes that run know the topic's setting.
    void awaitConfig(String topic, String name, String value) {
        for (NodeProcess node : liveNodes())
            await(name + " of " + topic)
                    .untilAsserted(() -> assertThat(http(node)
                                    .get("/v1/topics/" + topic + "/configs")
                                    .ok())
                            .anyMatch(config -> config.path("key").asText().equals(name)
                                    && config.path("value").asText().equals(value)));
    }

    void backUp() {
        await("a backup point").untilAsserted(() -> backup.get().expectSuccess());
    }

    Command.Result verifyBackup() {
        return backupCheck.get();
    }

    JsonNode health() {
        return new RegistryHttp.Reply(200, "", health.get().out()).json();
    }

    /// Gets a list that has all rows' topics, which many rows poll at once. Fails while it lacks `topic`.
    JsonNode status(NodeProcess node, String path, String list, String topic) {
        JsonNode all = statuses.computeIfAbsent(
                        node.httpAddress() + path,
                        _ -> new SharedRun<>(() -> http(node).get(path).ok()))
                .get();
        return all.path(list)
                .valueStream()
                .filter(each -> each.path("topic").asText().equals(topic))
                .findFirst()
                .orElseThrow(() -> new AssertionError("there is no " + topic + " in " + all));
    }

    Path store() {
        return cluster.directory().resolve("store");
    }

    String storeUrl() {
        return "file://" + store();
    }

    FileReader files() {
        return files;
    }

    /// Every id that the registry has ever given, after its context, whatever has happened to it since.
    Map<String, String> schemasById() {
        return schemasById;
    }

    Path directory() {
        return directory;
    }

    @Override
    public void close() {
        files.close();
        standby.close();
        clusters.forEach(ClusterProcess::close);
    }
}
