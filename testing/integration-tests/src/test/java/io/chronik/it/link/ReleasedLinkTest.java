package io.chronik.it.link;

import static io.chronik.it.link.BillingJob.INPUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Program;
import io.chronik.it.node.TempDirs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Links between this build and the last release, and that release's backup, all on secured nodes. The first run
/// builds the release.
@Tag("nightly")
@Tag("upgrade")
class ReleasedLinkTest {
    private final Path release = Program.lastRelease();
    private final Path directory = TempDirs.create("chronik-it-released-link");
    private final NodeProcess sourceNode = node("source");
    private final NodeProcess targetNode = node("target");
    private final Staff staff = new Staff(Operation.ofKafka());
    private final BillingGroup billing = new BillingGroup(INPUT);
    private final List<String> payments = new ArrayList<>();

    @AfterEach
    void stop() {
        sourceNode.close();
        targetNode.close();
        TempDirs.delete(directory);
    }

    @Test
    void thisBuildMirrorsTheRelease() throws Exception {
        // Given
        SecuredCluster source = fill(SecuredCluster.start(sourceNode.launcher(release), release));
        SecuredCluster target = SecuredCluster.start(targetNode, Program.launcher());

        // When
        link(source, target, Program.launcher());
        staff.eveLeaves(source);
        staff.carlStopsWriting(source);
        staff.annAndBobSwapContracts(source);
        pay(source);

        // Then
        promote(source, target);
        assertTakesOver(target, "after a promotion from the release");
    }

    @Test
    void aLinkOfTheReleaseSurvivesItsUpgrade() throws Exception {
        // Given
        SecuredCluster source = fill(SecuredCluster.start(sourceNode, Program.launcher()));
        SecuredCluster target = SecuredCluster.start(targetNode.launcher(release), release);
        link(source, target, release);
        pay(source);
        awaitCopy(source, target);

        // When
        targetNode.terminate();
        targetNode.thisBuild().start();
        pay(source);
        awaitCopy(source, target);
        // It cannot store members yet, so the contractors' DENY ACL has no effect. It must say that.
        assertThat(target.commands().run("link verify source").out()).contains("contractors");
        target.chronik("cluster upgrade finalize");
        staff.eveLeaves(source);
        staff.carlStopsWriting(source); // The release has copied that ACL.
        pay(source);

        // Then
        promote(source, target);
        assertTakesOver(target, "after the upgrade");
    }

    @Test
    void thisBuildRestoresASecuredBackupOfTheRelease() throws Exception {
        // Given
        String url = "file://" + directory.resolve("store");
        Path key = Files.writeString(
                directory.resolve("backup.key"), Base64.getEncoder().encodeToString(new byte[32]));
        for (NodeProcess node : List.of(sourceNode, targetNode)) {
            node.set("chronik.storage.url", url)
                    .set("chronik.backup.enable", "true")
                    .set("chronik.backup.key.file", key.toString())
                    .set("chronik.backup.interval.ms", "8000");
        }
        SecuredCluster source = fill(SecuredCluster.start(sourceNode.launcher(release), release));
        staff.eveLeaves(source);
        source.chronik("backup now");
        sourceNode.close();

        // When
        String verified = LinkCommands.execute("backup verify --url " + url + " --key-file " + key)
                .expectSuccess()
                .out();
        LinkCommands.execute("security admit 1 --data-dir " + targetNode.dataDir() + " --directory " + source.files())
                .expectSuccess();
        targetNode.arguments("--restore", url).start();

        // Then
        assertThat(verified).contains("The backup is intact").doesNotContain("may lack keys");
        SecuredCluster restored = new SecuredCluster(targetNode, source.files());
        assertTakesOver(restored, "after the restore");
        restored.chronik("backup now");
    }

    private SecuredCluster fill(SecuredCluster source) {
        staff.createUsers(source);
        staff.grant(source);
        source.chronik("topic create payments -p 1");
        pay(source);
        return source;
    }

    /// Commits a payment, aborts one, and lets the group read up to there. One more is left for it.
    private void pay(SecuredCluster cluster) {
        try (var producer = Clients.producer(cluster, "transactional.id", "till")) {
            producer.initTransactions();
            commitPayment(producer);
            producer.beginTransaction();
            Clients.get(producer.send(new ProducerRecord<>(INPUT, "declined")));
            producer.abortTransaction();
            billing.consume(cluster, () -> billing.count() >= payments.size());
            commitPayment(producer);
        }
    }

    private void commitPayment(KafkaProducer<String, String> producer) {
        payments.add("payment " + payments.size());
        producer.beginTransaction();
        Clients.get(producer.send(new ProducerRecord<>(INPUT, payments.getLast())));
        producer.commitTransaction();
    }

    private void link(SecuredCluster source, SecuredCluster target, Path launcher) {
        staff.createUsers(target);
        source.chronik("security user set mirror --password-file " + source.passwordFile("mirror"));
        source.chronik("security acl add mirror read,describe-configs topic:*");
        source.chronik("security acl add mirror describe,describe-configs group:* cluster");
        String create = "%s link create source --source %s --source-config %s %s"
                .formatted(launcher, source.bootstrap(), source.properties("mirror"), target.options());
        Command.run(Deadline.get(), List.of(create.split(" "))).expectSuccess();
        awaitCopy(source, target);
    }

    private void awaitCopy(SecuredCluster source, SecuredCluster target) {
        ClusterProcess.await("the copy").pollInterval(Duration.ofMillis(500)).untilAsserted(() -> {
            assertThat(target.chronik("security acl list")).contains("Group:contractors", "User:carl");
            assertThat(BillingJob.offsets(target).values())
                    .map(OffsetAndMetadata::offset)
                    .isEqualTo(BillingJob.offsets(source).values().stream()
                            .map(OffsetAndMetadata::offset)
                            .toList());
            TopicContents.assertMirrored(source, target, INPUT);
        });
    }

    /// At once, because the promotion itself must copy the latest changes.
    private void promote(SecuredCluster source, SecuredCluster target) {
        target.chronik("link promote source --wait 1m");
        TopicContents.assertMirrored(source, target, INPUT);
        sourceNode.close();
    }

    private void assertTakesOver(SecuredCluster cluster, String step) throws Exception {
        staff.assertPermissions(cluster, step);
        pay(cluster);
        billing.consume(cluster, () -> billing.count() >= payments.size());
        assertThat(billing.received()).map(TopicContents.Entry::value).isEqualTo(payments);
    }

    private NodeProcess node(String name) {
        return Nodes.quick(NodeProcess.in(directory.resolve(name)))
                .environment("CHRONIK_HEAP_OPTS", "-Xmx512m")
                .environment("CHRONIK_OPTS", NodeProcess.QUICK_START);
    }
}
