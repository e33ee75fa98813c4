package io.chronik.it.link;

import static io.chronik.it.link.BillingJob.CHANGELOG;
import static io.chronik.it.link.BillingJob.INPUT;
import static io.chronik.it.link.BillingJob.OUTPUT;
import static io.chronik.it.link.BillingJob.REPARTITION;
import static io.chronik.it.link.TopicContents.COMMITTED;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.util.Objects.requireNonNull;
import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.manual.ManualPage;
import io.chronik.it.node.Node;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Ports;
import io.chronik.it.node.Program;
import io.chronik.it.node.Service;
import io.chronik.it.node.TempDirs;
import io.chronik.objectstore.s3.SeaweedFs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the manual's commands for a failover, a failback and a restore, while an exactly-once job works. After each,
/// every surviving input must have its output, and each user may do exactly what she could before.
@Tag("ecosystem")
class DrillTest {
    private static final String ALL_TOPICS =
            String.join(" ", INPUT, OUTPUT, REPARTITION, CHANGELOG, Staff.NEWS, Staff.PAYROLL, Features.TOPICS);
    private static final String ALL_GROUPS = String.join(" ", OUTPUT, Staff.REPORTS, Features.WORKERS);

    private final Path directory = TempDirs.create("chronik-it-drill");
    private final BillingJob job = new BillingJob(directory);
    private final Features features = new Features();
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final Path backupKey = directory.resolve("backup.key");
    private final long startNs = System.nanoTime();

    @AfterEach
    void stop() throws Exception {
        job.close();
        for (AutoCloseable resource : resources) resource.close();
        TempDirs.delete(directory);
    }

    @Test
    void aSecuredClusterWithEveryFeatureFailsOverFailsBackAndIsRestored() throws Exception {
        SeaweedFs s3 = closedAtEnd(SeaweedFs.start(directory.resolve("s3"), Ports.free(SeaweedFs.PORTS)));
        ManualPage backupPage =
                page("operations/backup.md", directory).replace("/etc/chronik/backup.key", backupKey.toString());
        backupPage.run("openssl rand");
        NodeProcess primaryNode = node("primary", s3);
        SecuredCluster primary = SecuredCluster.start(primaryNode, Program.launcher());
        SecuredCluster standby = SecuredCluster.start(node("standby", s3), Program.launcher());
        ManualPage page = migrationPage(primary, standby);
        Staff staff = new Staff(EnumSet.allOf(Operation.class));
        prepare(staff, primary, standby);
        features.enable(primary);

        protect(page, primary);
        staff.eveLeaves(primary);
        job.start(primary);
        check(staff, primary, "before the disaster");
        page.run("chronik schema export schemas.jsonl -b primary");

        loseUnderLoad(primary, standby, primaryNode::kill);
        Set<String> acknowledged = job.acknowledged();
        page.run("chronik link promote primary --force");
        Map<TopicPartition, Long> ends =
                TopicContents.read(standby, INPUT, COMMITTED).ends();
        int payrollEnd =
                TopicContents.read(standby, Staff.PAYROLL, COMMITTED).records().size();
        Set<String> survivors = Set.copyOf(BillingJob.payments(standby));
        page.run("chronik topic alter payroll");
        job.onForcedPromotion(standby);
        job.start(standby);
        check(staff, standby, "after the failover");

        staff.carlStopsWriting(standby);
        staff.annAndBobSwapContracts(standby);
        primaryNode.start();
        assertLostPaymentsAreSaved(
                page,
                ends,
                acknowledged.stream().filter(not(survivors::contains)).toList());
        failBack(page, primary, standby);
        resumeTable(page, primary, payrollEnd);
        job.start(primary);
        check(staff, primary, "after the failback");

        protectAgain(primary, standby);
        backupPage.environment(
                "CHRONIK_COMMAND_CONFIG", primary.adminProperties().toString());
        job.awaitProgress(primary);
        List<String> backedUp = BillingJob.payments(primary);
        backupPage.run("chronik backup now");
        backupPage.run("chronik backup status");
        job.awaitProgress(primary);
        primaryNode.close();
        job.kill();
        Files.move(primaryNode.dataDir(), directory.resolve("lost-disk"));
        restore(backupPage, primaryNode);
        assertThat(BillingJob.payments(primary)).as("the restored payments").containsAll(backedUp);
        job.start(primary);
        check(staff, primary, "after the restore");
        backupPage.run("chronik backup now");
    }

    @Test
    void aStandbyTakesOverFromKafka() throws Exception {
        KafkaCluster kafka = closedAtEnd(KafkaCluster.secured(directory.resolve("kafka")));
        SecuredCluster standby = SecuredCluster.start(node("standby"), Program.launcher());
        SecuredCluster primary = new SecuredCluster(kafka.awaitHealthy(), directory.resolve("kafka"));
        primary.write("admin.properties", KafkaCluster.login("PLAIN", "admin", KafkaCluster.ADMIN_PASSWORD));
        primary.write("user.properties", KafkaCluster.login("SCRAM-SHA-512", "USER", "PASSWORD"));
        ManualPage page = migrationPage(primary, standby);
        Staff staff = new Staff(Operation.ofKafka());
        prepare(staff, primary, standby);

        // Kafka has no subjects.
        protect(page.replace("chronik security acl add mirror read 'subject:*'", ":"), primary);
        staff.eveLeaves(primary);
        job.start(primary);
        job.assertEveryPaymentHasItsOutput(primary, "at Kafka");
        staff.assertPermissions(primary, "at Kafka");

        loseUnderLoad(primary, standby, kafka.broker(1)::kill);
        page.run("chronik link promote primary --force");
        job.onForcedPromotion(standby);
        job.start(standby);
        job.assertEveryPaymentHasItsOutput(standby, "after the failover from Kafka");
        staff.assertPermissions(standby, "after the failover from Kafka");
    }

    private void prepare(Staff staff, SecuredCluster primary, SecuredCluster standby) {
        staff.createUsers(primary);
        staff.createUsers(standby);
        staff.grant(primary);
        primary.chronik("topic create payments billing -p " + BillingJob.PARTITIONS);
    }

    private void protect(ManualPage page, SecuredCluster primary) throws IOException {
        createMirrorUser(page, primary, "primary.properties");
        page.run("chronik link create primary");
        report("the standby is linked");
    }

    private void createMirrorUser(ManualPage page, SecuredCluster source, String properties) throws IOException {
        Files.copy(source.passwordFile("mirror"), directory.resolve("mirror.password"), REPLACE_EXISTING);
        page.run("chronik security user set mirror");
        Files.copy(source.properties("mirror"), directory.resolve(properties), REPLACE_EXISTING);
    }

    private void check(Staff staff, SecuredCluster cluster, String step) throws Exception {
        job.assertEveryPaymentHasItsOutput(cluster, step);
        features.use(cluster, step);
        staff.assertPermissions(cluster, step);
        report("the features and permissions are right " + step);
    }

    /// A link on loopback has almost no lag, so two mirrors are made to fall behind: first the job's output, whose
    /// offsets must wait for it, and then its input, so that the disaster loses payments.
    private void loseUnderLoad(SecuredCluster primary, SecuredCluster standby, Runnable kill) {
        Map<TopicPartition, OffsetAndMetadata> reached = BillingJob.offsets(primary);
        ClusterProcess.await("the copied offsets")
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> {
                    Map<TopicPartition, OffsetAndMetadata> copied = BillingJob.offsets(standby);
                    assertThat(copied).containsOnlyKeys(reached.keySet());
                    reached.forEach((partition, offset) -> assertThat(
                                    requireNonNull(copied.get(partition)).offset())
                            .isGreaterThanOrEqualTo(offset.offset()));
                });
        job.awaitProgress(primary);
        standby.chronik("link pause primary --topics " + OUTPUT);
        for (int round = 0; round < 3; round++) job.awaitProgress(primary);
        standby.chronik("link pause primary --topics " + INPUT);
        job.awaitProgress(primary);
        kill.run();
        job.kill();
        report("the primary is killed");
    }

    private void assertLostPaymentsAreSaved(ManualPage page, Map<TopicPartition, Long> ends, List<String> lost)
            throws IOException {
        StringBuilder saved = new StringBuilder();
        for (Map.Entry<TopicPartition, Long> end : ends.entrySet()) {
            page.replace("-p 0 --from 5210", "-p " + end.getKey().partition() + " --from " + end.getValue());
            page.run("chronik consume payments");
            saved.append(Files.readString(directory.resolve("lost-payments.json")));
        }
        assertThat(lost).isNotEmpty().allSatisfy(word -> assertThat(saved).contains('"' + word + " all"));
    }

    private void failBack(ManualPage page, SecuredCluster primary, SecuredCluster standby) throws IOException {
        createMirrorUser(migrationPage(standby, primary), standby, "standby.properties");
        job.awaitProgress(standby);
        page.run("chronik link create standby");
        job.awaitProgress(standby);
        job.stop();
        Set<String> payments = Set.copyOf(BillingJob.payments(standby));
        page.run("chronik link promote standby");
        assertThat(BillingJob.payments(primary)).hasSameElementsAs(payments);
        migrationPage(standby, primary).run("chronik topic alter payroll");
        report("the primary has taken over again");
    }

    private static void resumeTable(ManualPage page, SecuredCluster primary, int endOffset) {
        ClusterProcess.await("the stopped table")
                .untilAsserted(() -> assertThat(
                                primary.commands().run("iceberg status").out())
                        .contains("stopped"));
        page.replace("0=840", "0=" + endOffset).run("chronik iceberg resume");
    }

    private void protectAgain(SecuredCluster primary, SecuredCluster standby) {
        standby.chronik("group delete " + ALL_GROUPS);
        standby.chronik("topic delete " + ALL_TOPICS);
        migrationPage(primary, standby).run("chronik link create primary");
        ClusterProcess.await("the new copy").pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            assertThat(standby.chronik("link verify primary")).contains("No differences in 8 topics");
            assertThat(BillingJob.offsets(standby)).hasSize(2 * BillingJob.PARTITIONS);
        });
        report("the standby is linked again");
    }

    /// Into the lost node's place, whose directory has `chronik-security`.
    private void restore(ManualPage backupPage, NodeProcess lost) {
        String url = SeaweedFs.url("primary");
        String config = " --config " + directory.resolve("primary.config");
        backupPage.replace("--url s3://acme-chronik/prod", "--url " + url + config);
        backupPage.runAsShown("chronik backup verify");
        ManualPage page = page("operations/restore.md", lost.directory())
                .environment("CHRONIK_HEAP_OPTS", "-Xmx512m")
                .environment("CHRONIK_OPTS", NodeProcess.QUICK_START)
                .environment("CHRONIK_COMMAND_CONFIG", "chronik-security/admin.properties")
                .replace("s3://backups/prod", url)
                .replace("/etc/chronik/backup.key", backupKey.toString())
                .replace("/var/lib/chronik", lost.dataDir().toString())
                .replace("10.0.0.1:9092", lost.bootstrap())
                .replace("10.0.0.1", Node.HOST)
                .replace(
                        "1@10.0.0.1:9093,2@10.0.0.2:9093,3@10.0.0.3:9093",
                        "1@%s --http %s%s".formatted(lost.internalAddress(), lost.httpAddress(), config));
        page.run("chronik security admit");
        Service restored = page.start("chronik start");
        resources.push(restored::stop);
        ClusterProcess.await("the restored node")
                .untilAsserted(() -> assertThat(restored.tail()).contains("Chronik is ready"));
        page.run("chronik security rotate");
        assertThat(page.run("chronik backup report").out()).contains(url, CHANGELOG);
        report("the primary is restored");
    }

    /// The page calls `first` the primary, and `second` the standby.
    private ManualPage migrationPage(SecuredCluster first, SecuredCluster second) {
        return page("migration.md", directory)
                .replace("-b primary-1:9092", first.options())
                .replace("-b standby-1:9092", second.options())
                .replace("primary-1:9092", first.bootstrap())
                .replace("standby-1:9092", second.bootstrap())
                .replace("group delete billing", "group delete " + ALL_GROUPS)
                .replace("topic delete payments", "topic delete " + ALL_TOPICS);
    }

    private ManualPage page(String name, Path workDirectory) {
        return closedAtEnd(ManualPage.of(name, workDirectory).environment("AWS_EC2_METADATA_DISABLED", "true"));
    }

    private NodeProcess node(String name) {
        return closedAtEnd(Nodes.quick(NodeProcess.in(directory.resolve(name))));
    }

    /// A node with a backup. Its settings are in a file, which the restore needs too.
    private NodeProcess node(String name, SeaweedFs s3) throws IOException {
        List<String> settings = new ArrayList<>(SeaweedFs.settings(s3.endpoint(), name));
        settings.addAll(List.of(
                "chronik.backup.enable=true",
                "chronik.backup.key.file=" + backupKey,
                "chronik.backup.interval.ms=20000",
                "chronik.storage.upload.interval.ms=2000",
                "chronik.storage.disk.percent=100",
                "chronik.sql.nice=0",
                "chronik.search.nice=0",
                "group.initial.rebalance.delay.ms=0",
                "share.coordinator.state.topic.num.partitions=1"));
        Path config = Files.write(directory.resolve(name + ".config"), settings);
        return node(name).environment("AWS_EC2_METADATA_DISABLED", "true").arguments("--config", config.toString());
    }

    private <T extends AutoCloseable> T closedAtEnd(T resource) {
        resources.push(resource);
        return resource;
    }

    private void report(String step) {
        System.out.printf(
                "drill: %3d s  %s%n",
                Duration.ofNanos(System.nanoTime() - startNs).toSeconds(), step);
    }
}
