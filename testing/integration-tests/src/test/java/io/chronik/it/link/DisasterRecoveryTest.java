package io.chronik.it.link;

import static io.chronik.it.link.TopicContents.COMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.harness.Deadline;
import io.chronik.it.manual.ManualPage;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.Node;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Pages;
import io.chronik.it.node.Ports;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/// A link between two Chronik clusters over TLS and SASL: bad input, and the disaster recovery steps of
/// `docs/migration.md`. Each test builds on those before it.
@Tag("node")
@Order(3) // One of the longest.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DisasterRecoveryTest {
    private static final String PASSWORD = "c0rrect-h0rse";
    private static final String WRONG_PASSWORD = "wr0ng-h0rse";
    private static final String PAYMENTS = "payments";

    private final Path directory = TempDirs.create("chronik-it-recovery");
    private final NodeProcess standby = Nodes.quick(NodeProcess.in(directory.resolve("standby")));
    private final SecuredPrimary primary = new SecuredPrimary(directory);
    private final LinkCommands atStandby = new LinkCommands(standby);
    private final LinkCommands atPrimary = new LinkCommands(primary.commandOptions());
    private final BillingGroup billing = new BillingGroup(PAYMENTS);
    private final ManualPage page = ManualPage.of("migration.md", directory)
            .replace("-b primary-1:9092", primary.commandOptions())
            .replace("primary-1:9092", primary.bootstrap())
            .replace("standby-1:9092", standby.bootstrap());

    DisasterRecoveryTest() throws Exception {
        standby.start();
    }

    @AfterAll
    void stop() {
        page.close();
        primary.close();
        standby.close();
        TempDirs.delete(directory);
    }

    @Test
    @Order(1)
    void aSourceThatCannotBeUsedIsRejectedWithTheCause() throws IOException {
        Files.writeString(directory.resolve("mirror.password"), PASSWORD);
        page.run("chronik security user set mirror");
        String valid = primary.mirrorProperties(PASSWORD);

        assertRejected(Node.HOST + ":" + Ports.free(1), valid, "refused");
        assertRejected(primary.bootstrap(), primary.mirrorProperties(WRONG_PASSWORD), "credentials");
        assertRejected(primary.bootstrap(), valid.replaceAll("ssl.truststore.*\n", ""), "CA");
        assertRejected(primary.bootstrap(), "", "TLS");
        assertRejected(standby.bootstrap(), "", "this cluster");
        assertThat(atStandby.json("link list")).isEmpty();
    }

    @Test
    @Order(2)
    void aTopicThatExistsOnBothSidesIsLeftAlone() throws IOException {
        atPrimary.run("topic create payments both recreated expired -p 1").expectSuccess();
        for (String topic : List.of("both", "recreated", "expired")) produce(primary, topic, "one", "two");
        produce(standby, "both", "local");
        Files.writeString(directory.resolve("primary.properties"), primary.mirrorProperties(PASSWORD));

        Command.Result created = page.run("chronik link create primary");

        assertThat(created.out()).containsPattern("both .*skipped: .*exists").containsPattern("payments .*mirroring");
        awaitEnd("recreated", 2);
        awaitEnd("expired", 2);
        assertThat(values(standby, "both")).containsExactly("local");
        assertThat(atStandby.run("sql FROM\trecreated,expired").err())
                .contains("a link copies each partition by itself");
    }

    @Test
    @Order(3)
    void aRecreatedTopicAndExpiredDataStopOnlyTheirTopics() {
        // Given
        atStandby.run("link pause primary").expectSuccess();
        atStandby.awaitTopic(
                "primary", "expired", topic -> topic.path("state").asText().equals("paused"));
        atPrimary.run("topic delete recreated").expectSuccess();
        atPrimary.run("topic create recreated -p 1").expectSuccess();
        produce(primary, "recreated", "new one", "new two", "new three");
        produce(primary, "expired", "three", "four", "five");
        try (Admin admin = Clients.admin(primary)) {
            var deletion = Map.of(new TopicPartition("expired", 0), RecordsToDelete.beforeOffset(4));
            Clients.get(admin.deleteRecords(deletion).all());
        }

        // When
        atStandby.run("link resume primary").expectSuccess();

        // Then
        assertThat(awaitFailure("recreated")).contains("recreated");
        assertThat(awaitFailure("expired")).contains("offsets 2 to 3");
        assertThat(values(standby, "recreated")).containsExactly("one", "two");
        assertThat(values(standby, "expired")).containsExactly("one", "two");
        Command.Result verified = atStandby.run("link verify primary");
        assertThat(verified.exitCode()).isEqualTo(1);
        assertThat(verified.out())
                .contains("topic recreated, partition 0, offset 0: the values differ")
                .containsPattern("payments +ok");
        assertThat(atStandby.run("link promote primary").exitCode()).isEqualTo(1);
    }

    @Test
    @Order(4)
    void aFailedMirrorIsCopiedAgainOnceItIsDeleted() {
        atStandby.run("topic delete recreated").expectSuccess();

        awaitEnd("recreated", 3);
        TopicContents.assertMirrored(primary, standby, "recreated");
    }

    @Test
    @Order(5)
    void aSourceThatHasLostRecordsStopsTheTopic() {
        // Given
        Path data = primary.process().dataDir();
        primary.process().terminate();
        shell("cp -a " + data + " " + data + ".old");
        primary.process().start();
        produce(primary, "recreated", "new four");
        awaitEnd("recreated", 4);

        // When
        primary.process().terminate();
        shell("rm -r " + data + " && mv " + data + ".old " + data);
        primary.process().start();

        // Then
        assertThat(awaitFailure("recreated")).contains("truncated");
        assertThat(values(standby, "recreated")).hasSize(4);
    }

    @Test
    @Order(6)
    void theStandbyTakesOverWhenThePrimaryDies() {
        // Given
        KafkaProducer<String, String> producer =
                Clients.producer(primary, "transactional.id", "till", "transaction.timeout.ms", 600_000);
        producer.initTransactions();
        transact(producer, "paid").commitTransaction();
        transact(producer, "declined").abortTransaction();
        billing.consume(primary, () -> billing.count() == 1);
        awaitEnd(PAYMENTS, 4);
        // An open transaction would hold the group's offset back.
        atStandby.run("link verify primary --topics payments").expectSuccess();
        transact(producer, "pending");
        awaitEnd(PAYMENTS, 5);
        assertThat(atStandby.run("link promote primary --topics payments").err())
                .contains("open transaction");
        primary.process().kill();
        producer.close(Duration.ZERO);
        assertThat(atStandby.run("link promote primary --topics payments").exitCode())
                .isEqualTo(1);

        // When
        page.runAsShown("chronik link promote primary --force");

        // Then
        try (KafkaProducer<String, String> moved = Clients.producer(standby, "transactional.id", "till")) {
            moved.initTransactions();
            transact(moved, "after the failover").commitTransaction();
        }
        billing.consume(standby, () -> billing.count() >= 2);
        assertThat(values(standby, PAYMENTS)).containsExactly("paid", "after the failover");
    }

    @Test
    @Order(7)
    void theSourcesSecretsAppearNowhere() {
        StringBuilder shown = new StringBuilder();
        for (String line : List.of("link list", "link status", "link status primary -p -o json", "health -o json"))
            atStandby.run(line);
        for (String path : List.of("/metrics", "/v1/overview", "/v1/links", "/v1/links/primary")) {
            var response = Pages.get(standby.httpAddress(), path);
            assertThat(response.statusCode()).as(path).isEqualTo(200);
            shown.append(response.body());
        }
        String dump = LinkCommands.execute("metadata dump " + standby.dataDir()).out();
        assertThat(dump).contains(primary.bootstrap());
        shown.append(dump).append(atStandby.transcript()).append(standby.logLines());

        assertThat(shown).doesNotContain(PASSWORD, WRONG_PASSWORD, SecuredPrimary.STORE_PASSWORD);
    }

    @Test
    @Order(8)
    void theOldPrimaryGetsAFreshCopyAndTakesOverAgain() throws IOException {
        // Given
        primary.process().start();
        produce(primary, PAYMENTS, "never copied");
        page.replace("5210", "5").run("chronik consume payments");
        assertThat(Files.readString(directory.resolve("lost-payments.json"))).contains("never copied");
        Files.writeString(directory.resolve("standby.properties"), "");

        // When
        page.run("chronik link create standby");
        page.run("chronik link promote standby");

        // Then
        TopicContents.assertMirrored(standby, primary, PAYMENTS);
        produce(primary, PAYMENTS, "after the failback");
        assertThat(values(primary, PAYMENTS)).containsExactly("paid", "after the failover", "after the failback");
        billing.consume(primary, () -> billing.count() >= 3);
        assertThat(billing.received()).map(TopicContents.Entry::value).isEqualTo(values(primary, PAYMENTS));
        page.exempt(" old", "KafkaMigrationTest runs it")
                .exempt("chronik schema export", "DrillTest runs it")
                .exempt(" payroll ", "DrillTest runs it")
                .assertEveryCommandCovered();
    }

    private void assertRejected(String source, String properties, String cause) throws IOException {
        Path file = Files.writeString(directory.resolve("bad.properties"), properties);
        Command.Result result = atStandby.run("link create bad --source " + source + " --source-config " + file);
        assertThat(result.exitCode()).as(result.out()).isEqualTo(1);
        assertThat(result.err().lines()).singleElement().asString().contains(cause);
    }

    private void awaitEnd(String topic, long end) {
        atStandby.awaitTopic(
                "primary", topic, status -> status.at("/partitions/0/endOffset").asLong() == end);
    }

    private String awaitFailure(String topic) {
        JsonNode status = atStandby.awaitTopic(
                "primary", topic, each -> each.path("state").asText().equals("failed"));
        return status.path("cause").asText();
    }

    private static KafkaProducer<String, String> transact(KafkaProducer<String, String> producer, String value) {
        producer.beginTransaction();
        Clients.get(producer.send(new ProducerRecord<>(PAYMENTS, value)));
        return producer;
    }

    private static void produce(Node cluster, String topic, String... values) {
        try (KafkaProducer<String, String> producer = Clients.producer(cluster)) {
            for (String value : values) Clients.get(producer.send(new ProducerRecord<>(topic, value)));
        }
    }

    private static List<String> values(Node cluster, String topic) {
        return TopicContents.read(cluster, topic, COMMITTED).values();
    }

    private static void shell(String script) {
        Command.run(Deadline.get(), List.of("sh", "-c", script)).expectSuccess();
    }
}
