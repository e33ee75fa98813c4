package io.chronik.it.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.chronik.harness.Deadline;
import io.chronik.harness.DefaultDeadline;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.network.LoopbackNetwork;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Program;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/// `testing/integration-tests/upgrade.sh`: takes a secured cluster of an earlier release to this build, back, and
/// forward again under load, then finalizes. Node 2 is always killed instead of stopped, so that each build also
/// recovers what the other has left in a crash. If both builds have the same metadata version, there is nothing to
/// finalize, and each build must read the other's schemas, queue and trash.
public final class RollingUpgradeCommand {
    private static final String PASSWORD = "a password of the shop";
    private static final String CONSUME_AS_QUEUE = "consume shop-input --share -g shop-queue -n 1";

    private final Path oldBuild;
    private final Path newBuild = Program.launcher();
    private final Path directory = TempDirs.create("chronik-it-upgrade");
    private final Path security = directory.resolve("security");
    private final ClusterProcess cluster;
    private final long startNs = System.nanoTime();
    private boolean needsFinalizing;
    /// Whether the old build has schemas, queues and the trash.
    private boolean hasNewerFeatures;

    private RollingUpgradeCommand(Path oldBuild) {
        this.oldBuild = oldBuild;
        cluster = ClusterProcess.of(3, directory, new LoopbackNetwork(), node -> node.launcher(oldBuild));
    }

    public static void main(String[] args) throws Exception {
        DefaultDeadline.apply();
        RollingUpgradeCommand upgrade = new RollingUpgradeCommand(Path.of(args[0]));
        try (ClusterProcess cluster = upgrade.cluster) {
            try {
                upgrade.run();
            } catch (AssertionError | RuntimeException failure) {
                System.err.println(cluster.tails());
                throw failure;
            }
        } finally {
            TempDirs.delete(upgrade.directory);
        }
    }

    private void run() throws Exception {
        cluster.start();
        secure();
        try (ExactlyOnceLoad load = new ExactlyOnceLoad(cluster)) {
            load.awaitProgress();
            JsonNode before = check().path("upgrade");
            needsFinalizing = before.path("metadataVersion").asInt()
                    < before.path("targetVersion").asInt();
            if (needsFinalizing) {
                assertThat(fails(newBuild, "cluster upgrade finalize"))
                        .contains("not supported by the release on nodes");
            }
            hasNewerFeatures = before.path("metadataVersion").asInt() >= 7;
            if (hasNewerFeatures) useNewerFeatures("before");
            upgrade(load);
            String version = Cli.run("--version").expectSuccess().out();
            assertThat(check().findValuesAsText("release")).hasSize(3).allMatch(version::contains);
            administer();
            if (hasNewerFeatures) useNewerFeatures("upgraded");
            else rejectsNewerFeatures();
            causeSnapshots();
            for (int id : cluster.ids()) restart(id, oldBuild, load);
            administerAfterRollback();
            upgrade(load);
            report(succeeds(newBuild, "cluster upgrade finalize"));
            useNewerFeatures("after");
            load.awaitProgress();
            if (needsFinalizing) rejectsTheOldBuild(load);
            report(load.finish());
        }
    }

    private void secure() throws IOException {
        succeeds(newBuild, "topic create -p 6 -r 3 -c segment.bytes=1048576 shop-input shop-output doomed");
        succeeds(oldBuild, "security init --directory " + security);
        succeeds(
                newBuild,
                "security user set shop --password-file " + Files.writeString(directory.resolve("pw"), PASSWORD));
        succeeds(newBuild, "security acl add shop all topic:shop- group:shop- transactional-id:shop- -p prefixed");
        // Release 0.1 authorizes a current client's offset commit in a transaction against an empty topic name.
        succeeds(newBuild, "security acl add shop read topic:*");
        succeeds(newBuild, "security finish --directory " + security);
        Properties user = new Properties();
        user.load(new StringReader(Files.readString(security.resolve("user.properties"))));
        Map<String, Object> settings = new HashMap<>();
        user.forEach((name, value) -> settings.put(
                name.toString(),
                value.toString().replace("\"USER\"", "\"shop\"").replace("PASSWORD", PASSWORD)));
        cluster.clientsUse(settings);
        report("the old cluster requires TLS, SASL and ACLs");
    }

    /// In the order that the check gives.
    private void upgrade(ExactlyOnceLoad load) throws IOException {
        for (JsonNode id : check().at("/upgrade/restartOrder")) restart(id.asInt(), newBuild, load);
        assertState(needsFinalizing ? "ready-to-finalize" : "finalized");
    }

    private void assertState(String expected) throws IOException {
        assertThat(check().at("/upgrade/state").asText()).isEqualTo(expected);
    }

    private void restart(int id, Path build, ExactlyOnceLoad load) throws IOException {
        NodeProcess node = cluster.node(id);
        if (id == 2) node.kill();
        else assertThat(node.terminate()).isZero();
        assertThat(serves(node, build)).isTrue();
        check();
        load.awaitProgress();
        report("node " + id + " runs the " + (build.equals(oldBuild) ? "old" : "new") + " build");
    }

    /// Starts the node, and returns false if it exits before it is ready.
    private static boolean serves(NodeProcess node, Path build) {
        return node.launcher(build).launch().orTimeout(5, TimeUnit.MINUTES).join();
    }

    private JsonNode check() throws IOException {
        return new ObjectMapper().readTree(succeeds(newBuild, "cluster upgrade check --max-wait 90 -o json"));
    }

    private void administer() {
        succeeds(newBuild, "topic create shop-new -r 3");
        succeeds(newBuild, "topic delete doomed");
        succeeds(newBuild, "security acl add shop describe cluster");
        succeeds(newBuild, "security rotate --directory " + security);
    }

    private void useNewerFeatures(String step) throws IOException {
        succeeds(newBuild, "schema register shop-" + step + " " + schema());
        succeeds(newBuild, CONSUME_AS_QUEUE);
    }

    /// Nothing that the old build lacks gets written.
    private void rejectsNewerFeatures() throws IOException {
        assertThat(succeeds(newBuild, "cluster health")).contains("An upgrade is not finalized");
        for (String feature : List.of(
                "schema register shop-value " + schema(),
                "topic alter shop-new -c chronik.value.schema.validation=id",
                "cluster rebalance",
                "group config shop-queue -c chronik.share.key.order.enable=true",
                CONSUME_AS_QUEUE)) {
            assertThat(fails(newBuild, feature)).contains("chronik cluster upgrade finalize");
        }
    }

    /// Nodes write a snapshot of the metadata every 20,000 changes. The old build has to start from it.
    private void causeSnapshots() throws IOException {
        Properties settings = new Properties();
        settings.load(new StringReader(Files.readString(security.resolve("admin.properties"))));
        try (Admin admin = Admin.create(settings)) {
            for (int round = 0; round < 42; round++) {
                var change = new AlterConfigOp(
                        new ConfigEntry("consumer.session.timeout.ms", "" + (45_000 + round)),
                        AlterConfigOp.OpType.SET);
                Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
                for (int group = 0; group < 500; group++) {
                    changes.put(new ConfigResource(ConfigResource.Type.GROUP, "group-" + group), List.of(change));
                }
                Clients.get(admin.incrementalAlterConfigs(changes).all());
            }
        }
        for (int id : cluster.ids()) {
            Path log = cluster.node(id).dataDir().resolve("metadata/__cluster_metadata-0");
            ClusterProcess.await("a snapshot of node " + id)
                    .untilAsserted(
                            () -> assertThat(log).isDirectoryContaining("regex:.*[1-9][0-9]*-[0-9]+\\.checkpoint"));
        }
    }

    private void administerAfterRollback() throws IOException {
        assertState("not-started");
        assertThat(succeeds(newBuild, "topic list")).contains("shop-new").doesNotContain("doomed");
        if (hasNewerFeatures) {
            assertThat(succeeds(oldBuild, "schema list")).contains("shop-before", "shop-upgraded");
            succeeds(oldBuild, "topic restore doomed");
            useNewerFeatures("rolled-back");
            check();
        }
        succeeds(oldBuild, "security renew --directory " + security);
        succeeds(newBuild, "cluster health");
    }

    /// A rollback after finalizing is a mistake that must do no damage.
    private void rejectsTheOldBuild(ExactlyOnceLoad load) throws Exception {
        NodeProcess node = cluster.node(3);
        node.terminate();
        assertThat(serves(node, oldBuild)).as("the old build serves").isFalse();
        report("the old build exits with " + node.awaitExit(Duration.ofSeconds(30)) + ": "
                + node.logLines().getLast());
        assertThat(serves(node, newBuild)).isTrue();
        check();
        load.awaitProgress();
    }

    private Path schema() throws IOException {
        return Files.writeString(directory.resolve("shop.avsc"), "\"string\"");
    }

    private String succeeds(Path build, String arguments) {
        return chronik(build, arguments).expectSuccess().out();
    }

    private String fails(Path build, String arguments) {
        Command.Result result = chronik(build, arguments);
        assertThat(result.exitCode()).as("%s: %s", arguments, result).isOne();
        return result.out() + result.err();
    }

    private Command.Result chronik(Path build, String arguments) {
        List<String> command = new ArrayList<>(List.of(arguments.split(" ")));
        command.addAll(List.of("-b", cluster.bootstrap()));
        Path admin = security.resolve("admin.properties");
        if (Files.exists(admin) && !arguments.contains("--directory")) {
            command.addAll(List.of("--command-config", admin.toString()));
        }
        if (build.equals(newBuild)) return Cli.run(command.toArray(String[]::new));
        command.addFirst(build.toString());
        return Command.run(Deadline.get(), command);
    }

    private void report(String step) {
        System.out.printf("%4d s  %s%n", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs), step.strip());
    }
}
