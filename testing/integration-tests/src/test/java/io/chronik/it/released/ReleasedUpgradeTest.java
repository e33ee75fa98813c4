package io.chronik.it.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.harness.Deadline;
import io.chronik.it.manual.ManualPage;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.Node;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Pages;
import io.chronik.it.node.TempDirs;
import io.chronik.it.recovery.RecoverCommandLine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The commands that an operator needs for the data of a release, on the packages' nodes.
@Tag("node")
class ReleasedUpgradeTest {
    private static final String RAISE = "chronik cluster upgrade finalize";

    private final FixedPlaces places = new FixedPlaces();
    private final Path directory = TempDirs.create("chronik-it-released");
    private final List<NodeProcess> nodes = new ArrayList<>();

    @AfterEach
    void stop() {
        nodes.forEach(NodeProcess::close);
        TempDirs.delete(directory);
        places.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"22bbc0f/cluster-clean", "af6ff0d/cluster-clean"})
    void oneOfThreeNodesOfAReleaseIsRecovered(String sample) throws IOException {
        // Given
        Samples.unpack(sample, directory);

        // When
        RecoverCommandLine.run(List.of(directory.resolve("d3")), "--yes", "--skip-probe")
                .expectSuccess();

        // Then
        add(NodeProcess.in(directory.resolve("node")).arguments("--node-id", "3"), "d3");
        assertThat(ClusterContents.of(nodes.getFirst().start()))
                .isEqualTo(Files.readAllLines(Samples.DIRECTORY.resolve(sample + ".txt")));
    }

    @Test
    void aClusterOfAnOlderReleaseSaysWhichCommandBringsItUsers() throws IOException {
        // Given
        Samples.unpack("22bbc0f/single-clean", directory);
        Node node = start();
        try (Admin admin = Clients.admin(node)) {
            // Then
            assertThatThrownBy(() -> makeUser(admin))
                    .hasStackTraceContaining("UnsupportedVersionException")
                    .hasStackTraceContaining(RAISE);
            assertThatThrownBy(() -> setQuota(admin)).hasStackTraceContaining(RAISE);

            // When
            FeatureUpdate newest = new FeatureUpdate((short) 3, FeatureUpdate.UpgradeType.UPGRADE);
            Clients.get(admin.updateFeatures(Map.of("chronik.metadata.version", newest), new UpdateFeaturesOptions())
                    .all());

            // Then
            makeUser(admin);
            setQuota(admin);
        }
    }

    @Test
    void theCommandsOfTheUpgradePageFinalizeAClusterOfRelease01() throws IOException {
        Samples.unpack("af6ff0d/cluster-clean", directory);
        Node node = start();
        Path schema = Files.writeString(directory.resolve("order.avsc"), "\"string\"");
        try (ManualPage page = ManualPage.of("upgrades.md", directory)) {
            page.environment("CHRONIK_BOOTSTRAP", node.bootstrap())
                    .exempt("apt install", "needs the Debian package, which packaging/test/deb installs");
            page.run("upgrade check --wait");
            page.run("upgrade check");
            page.runAsShown("upgrade status");
            assertThat(Cli.run(node, "cluster", "health", "--strict")
                            .expectSuccess()
                            .out())
                    .containsPattern("NOTE +An upgrade is not finalized");
            assertThat(Pages.get(nodes.getFirst().httpAddress(), "/v1/overview").body())
                    .contains("An upgrade is not finalized");

            page.runAsShown("finalize --dry-run");
            assertThat(Cli.run(node, "schema", "register", "s", schema.toString())
                            .err())
                    .contains(RAISE);
            assertThat(consumeAsQueue(node).err()).contains(RAISE);

            page.runAsShown("finalize");
            Cli.run(node, "schema", "register", "s", schema.toString()).expectSuccess();
            assertThat(consumeAsQueue(node).expectSuccess().out().lines()).hasSize(2_000);
            assertThat(page.run("upgrade status").out()).containsPattern("ROLLBACK +not possible");
            assertThat(Cli.run(node, "cluster", "upgrade", "finalize")
                            .expectSuccess()
                            .out())
                    .contains("nothing to finalize");
            assertThat(Cli.run(node, "cluster", "upgrade", "finalize", "--to", "3")
                            .err())
                    .contains("cannot be lowered");
            page.assertEveryCommandCovered();
        }
    }

    /// Accepts all records of the sample's topic. The command fails unless that is confirmed.
    private static Command.Result consumeAsQueue(Node node) {
        List<String> command = new ArrayList<>(NodeProcess.chronik());
        command.addAll(List.of("consume", "orders", "--share", "-g", "queue", "-n", "2000", "-o", "json"));
        command.addAll(List.of("-b", node.bootstrap()));
        return Command.run(Deadline.get(), command);
    }

    private static void makeUser(Admin admin) {
        ScramCredentialInfo info = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        Clients.get(admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("ann", info, "password")))
                .all());
    }

    private static void setQuota(Admin admin) {
        ClientQuotaEntity ann = new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "ann"));
        Clients.get(admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                        ann, List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e6)))))
                .all());
    }

    /// One node for a directory `d`, three for `d1` to `d3`, which know each other by these ports.
    private Node start() {
        if (Files.exists(directory.resolve("d"))) {
            add(NodeProcess.in(directory.resolve("node")), "d");
        } else {
            for (int id = 1; id <= 3; id++) {
                NodeProcess node = NodeProcess.in(directory.resolve("node-" + id), FixedPlaces.port(id));
                add(node.arguments("--node-id", Integer.toString(id), "--cluster", FixedPlaces.VOTERS), "d" + id);
            }
        }
        List<CompletableFuture<Boolean>> ready =
                nodes.stream().map(NodeProcess::launch).toList();
        for (int i = 0; i < nodes.size(); i++) {
            NodeProcess node = nodes.get(i);
            assertThat(ready.get(i)
                            .orTimeout(Deadline.ms(), TimeUnit.MILLISECONDS)
                            .join())
                    .as(() -> "it serves; the log ends with\n" + node.tail())
                    .isTrue();
        }
        return nodes.getFirst();
    }

    private void add(NodeProcess node, String data) {
        try {
            Files.createDirectories(node.directory());
            Files.move(directory.resolve(data), node.dataDir());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Samples.SETTINGS.forEach(node::set);
        nodes.add(node);
    }
}
