package io.chronik.it.combined;

import io.chronik.harness.Deadline;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.network.LoopbackNetwork;
import io.chronik.it.iceberg.TableReader;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Ports;
import io.chronik.it.node.Soak;
import io.chronik.it.node.TempDirs;
import io.chronik.objectstore.s3.SeaweedFs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.core.ConditionFactory;

/// Three nodes with an object store, which is a directory, and SeaweedFS in a nightly run.
final class Site implements AutoCloseable {
    static final long BACKUP_INTERVAL_MS = 4_000;
    private static final String PREFIX = "site";

    private final Path directory = TempDirs.create("chronik-it-combined");
    private final Optional<SeaweedFs> bucket = Soak.NIGHTLY
            ? Optional.of(SeaweedFs.start(directory.resolve("store"), Ports.free(SeaweedFs.PORTS)))
            : Optional.empty();
    private final String url = bucket.isPresent() ? SeaweedFs.url(PREFIX) : "file://" + directory.resolve("store");
    private int directories;
    private ClusterProcess cluster = newCluster("log.retention.ms", "-1");

    static ConditionFactory await(String what) {
        return ClusterProcess.await(what).pollInSameThread();
    }

    ClusterProcess cluster() {
        return cluster;
    }

    Admin admin() {
        return cluster.admin();
    }

    TableReader tableReader() {
        NodeProcess node = cluster.node(1);
        return bucket.map(server -> new TableReader(node, server)).orElseGet(() -> new TableReader(node));
    }

    private ClusterProcess newCluster(String setting, String value) {
        return ClusterProcess.of(
                3,
                directory.resolve("cluster-" + directories++),
                new LoopbackNetwork(),
                node -> configured(node).set(setting, value));
    }

    private NodeProcess configured(NodeProcess node) {
        node.set("chronik.storage.url", url)
                .set("chronik.backup.enable", "true")
                .set("chronik.backup.interval.ms", Long.toString(BACKUP_INTERVAL_MS))
                .set("chronik.storage.cleanup.interval.ms", "10000")
                .set("remote.log.manager.task.interval.ms", "500")
                .set("auto.create.topics.enable", "false")
                .set("share.coordinator.state.topic.num.partitions", "2")
                .set("group.share.min.heartbeat.interval.ms", "500")
                .set("group.share.heartbeat.interval.ms", "500")
                .environment("AWS_EC2_METADATA_DISABLED", "true");
        bucket.ifPresent(server -> {
            for (String setting : SeaweedFs.settings(server.endpoint(), PREFIX))
                node.set(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        });
        return node;
    }

    /// A cluster of its own, which is not started.
    NodeProcess singleNode() {
        return Nodes.quick(NodeProcess.in(directory.resolve("single-" + directories++)));
    }

    NodeProcess drillWithTheSameSettings() {
        return configured(singleNode()).set("chronik.restore.url", url);
    }

    void start() {
        cluster.start();
        cluster.awaitHealthy(3);
    }

    void killAll() {
        cluster.ids().forEach(id -> cluster.node(id).kill());
    }

    void loseDisk(int node) {
        cluster.node(node).kill();
        TempDirs.delete(cluster.node(node).dataDir());
    }

    void loseAllDisksAndRestore() {
        killAll();
        cluster.ids().forEach(this::loseDisk);
        cluster.close();
        cluster = newCluster("chronik.restore.url", url);
        start();
    }

    /// Only SeaweedFS can be down.
    void withStoreDown(Runnable meanwhile) {
        bucket.ifPresent(SeaweedFs::kill);
        meanwhile.run();
        bucket.ifPresent(SeaweedFs::restart);
    }

    void backUp() {
        await("a backup point").untilAsserted(() -> chronik("backup now"));
    }

    String chronik(String line) {
        return offline(line + " -b " + cluster.bootstrap());
    }

    static String offline(String line) {
        List<String> command = new ArrayList<>(NodeProcess.chronik());
        command.addAll(List.of(line.split(" ")));
        return Command.run(Deadline.get().multipliedBy(2), command)
                .expectSuccess()
                .out();
    }

    void create(String topic, int partitions, Map<String, String> configs) {
        Clients.get(admin().createTopics(List.of(new NewTopic(topic, partitions, (short) 3).configs(configs)))
                .all());
        cluster.awaitInSync(topic);
    }

    void delete(String topic) {
        Clients.get(admin().deleteTopics(List.of(topic)).all());
    }

    void configure(ConfigResource.Type type, String name, Map<String, String> configs) {
        List<AlterConfigOp> changes = configs.entrySet().stream()
                .map(config -> new AlterConfigOp(
                        new ConfigEntry(config.getKey(), config.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        Clients.get(admin().incrementalAlterConfigs(Map.of(new ConfigResource(type, name), changes))
                .all());
    }

    Path directory() {
        return directory;
    }

    @Override
    public void close() {
        cluster.close();
        bucket.ifPresent(SeaweedFs::close);
    }
}
