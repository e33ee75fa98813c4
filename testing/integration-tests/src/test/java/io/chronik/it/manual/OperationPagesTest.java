package io.chronik.it.manual;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.harness.Deadline;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Program;
import io.chronik.it.node.TempDirs;
import io.chronik.it.tools.KafkaTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the operators' commands that need one node in a certain state.
@Tag("node")
class OperationPagesTest {
    private final Path directory = TempDirs.create("chronik-it-operation-pages");
    private final NodeProcess node = Nodes.quick(NodeProcess.in(directory.resolve("node")));
    private final List<ManualPage> pages = new ArrayList<>();

    @AfterEach
    void stop() {
        pages.forEach(ManualPage::close);
        node.close();
        TempDirs.delete(directory);
    }

    @Test
    void dryRunsNameWhatAChangeWouldCost() {
        node.start();
        chronik("topic create orders payroll -p 1 -c segment.ms=1");
        long nowMs = System.currentTimeMillis();
        try (var producer = Clients.producer(node, "client.id", "shop");
                var consumer = Clients.consumer(node, "group.id", "billing", "client.id", "invoices")) {
            for (int i = 0; i < 10; i++) {
                long ageMs = Duration.ofHours(i < 4 ? 2 : 0).toMillis();
                Clients.get(producer.send(new ProducerRecord<>("orders", 0, nowMs - ageMs, "key", "value")));
            }
            consumer.subscribe(List.of("orders"));
            var _ = Clients.poll(consumer, 10);
            consumer.commitSync();

            ManualPage page = open("cluster.md");
            page.runAsShown("topic alter");
            page.runAsShown("topic delete");
            chronik("security init --directory " + directory.resolve("chronik-security"));
            chronik("security group add temps bob");
            chronik("security acl add bob read topic:payroll");
            chronik("security acl add Group:temps all topic:payroll --deny");
            page.runAsShown("acl remove");
        }
    }

    @Test
    void transactionsAreListedAndAborted() {
        // Given
        node.start();
        chronik("topic create audit orders -p 5");
        try (var lost = Clients.producer(node, "transactional.id", "lost");
                var billing = Clients.producer(node, "transactional.id", "billing-1");
                var admin = Clients.admin(node)) {
            try (var plain = Clients.producer(node)) {
                for (int i = 0; i < 77; i++) {
                    var _ = plain.send(new ProducerRecord<>("audit", 0, null, "before"));
                }
            }
            begin(lost, "audit");
            Clients.get(admin.deleteTopics(List.of("__transaction_state")).all());
            begin(billing, "orders");
            ManualPage page = open("troubleshooting.md");
            assertThat(page.run("transactions list").out())
                    .containsPattern("- +Hanging .* audit:0@77")
                    .containsPattern("billing-1 +Ongoing");

            // When
            page.run("transactions abort");

            // Then
            assertThat(page.run("transactions list").out()).doesNotContain("Hanging", "Ongoing");
            lost.close(Duration.ZERO);
        }
    }

    private static void begin(KafkaProducer<String, String> producer, String topic) {
        producer.initTransactions();
        producer.beginTransaction();
        Clients.get(producer.send(new ProducerRecord<>(topic, 0, null, "undecided")));
    }

    @Test
    void theFilesAreDumpedAndDamagedRecordsAreSkipped() throws IOException {
        // Given
        node.start();
        chronik("topic create orders -p 1");
        try (var producer = Clients.producer(node, "linger.ms", 60_000)) {
            for (int offset = 0; offset < 1_520; offset++) {
                var _ = producer.send(new ProducerRecord<>("orders", "record " + offset + "."));
                if (offset == 1_499 || offset == 1_509) producer.flush();
            }
        }
        node.terminate();
        Path segment = firstSegment();
        ManualPage troubleshooting = open("troubleshooting.md")
                .replace("DATA-DIR", node.dataDir().toString())
                .replace(
                        "TOPIC-ID-0",
                        segment.getName(segment.getNameCount() - 2).toString());
        assertThat(troubleshooting.run("dump").out()).contains("orders", "record 1519.");
        Files.writeString(segment, Files.readString(segment, ISO_8859_1).replace("1505.", "XXXX."), ISO_8859_1);
        node.start();
        ManualPage page = open("operations/replace.md");
        assertThat(page.run("scrub start", 1).out()).contains("chronik scrub skip orders 0 1500 1509");

        // When
        page.run("scrub skip");

        // Then
        assertThat(values("orders")).hasSize(1_510).doesNotContain("record 1500.");
    }

    private Path firstSegment() throws IOException {
        try (Stream<Path> files = Files.walk(node.dataDir().resolve("partitions"))) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    void monitoringIsSetUpAndShowsAClient() throws IOException {
        KafkaTools tools = new KafkaTools(directory);
        tools.install();
        node.start();
        chronik("topic create invoices");
        ManualPage page = open("monitoring.md")
                .replace("127.0.0.1:9092", node.bootstrap())
                .program("kafka-client-metrics", tools.script("org.apache.kafka.tools.ClientMetricsCommand"));

        page.run("generate");
        assertThat(directory.resolve("prometheus.yml")).content().contains("10.0.0.3:8080");
        page.run("kafka-client-metrics");
        try (var producer = Clients.producer(node, "client.id", "billing")) {
            Clients.get(producer.send(new ProducerRecord<>("invoices", "one")));
            assertThat(page.run("client list").out())
                    .containsPattern("CLIENT-ID +LIBRARY +VERSION +CONNECTIONS +IDLE +PRODUCES +CONSUMES")
                    .containsPattern("billing +apache-kafka-java .* invoices");
        }
        chronik("security init --directory " + directory.resolve("chronik-security"));
        page.runRestAsShown();
    }

    @Test
    void aDelayedJobIsListedAsAHold() {
        node.start();
        chronik("topic create jobs -p 1");
        chronik("group config workers -c chronik.share.delay.enable=true -c share.auto.offset.reset=earliest");
        try (var producer = Clients.producer(node)) {
            var delayed = new ProducerRecord<String, String>("jobs", "later");
            delayed.headers()
                    .add(
                            "chronik.due",
                            Instant.now().plusSeconds(7_200).toString().getBytes(ISO_8859_1));
            Clients.get(producer.send(delayed));
            Clients.get(producer.send(new ProducerRecord<>("jobs", "now")));
        }
        chronik("consume jobs --share -g workers -n 1");
        ManualPage page = open("operations/holds.md");

        await().untilAsserted(() -> assertThat(page.run("topic describe").out())
                .containsPattern("PARTITION +HELD-FOR +HOLDER +FROM-OFFSET +SIZE +EXPIRED +UNTIL")
                .containsPattern("0 +delayed_jobs +workers +0 "));

        page.assertEveryCommandCovered();
    }

    @Test
    void aTopicIsRestoredFromTheBackupAndItsTableIsPartitioned() {
        // Given
        String store = "file://" + directory.resolve("store");
        node.set("chronik.storage.url", store)
                .set("chronik.backup.enable", "true")
                .start();
        chronik("topic create orders accounts -p 1 -c chronik.iceberg.enable=true");
        try (var producer = Clients.producer(node)) {
            Clients.get(producer.send(new ProducerRecord<>("orders", "{\"country\": \"NO\"}")));
        }
        chronik("backup now");
        ManualPage page = open("operations/restore.md")
                .replace("--to-time 2h", "--to-time " + Instant.now())
                .replace("s3://backups/other --dry-run", store + " --dry-run --as orders-other");
        chronik("backup now");

        // When
        page.run("topic restore");
        page.run("allow.lost.objects");
        open("iceberg.md").run("partition.by");

        // Then
        for (String topic : List.of("orders-copy", "orders-before"))
            await().untilAsserted(() ->
                    assertThat(values(topic)).singleElement().asString().contains("NO"));
    }

    @Test
    void thePagesStartANodeWithTheirFeatures() {
        try (Machines machines = new Machines(directory)) {
            ManualPage tiers = machines.open("tiered-storage.md").replace("/tmp/chronik-store", directory + "/store");
            Machines.ready(machines.start(tiers, 1, "chronik start")).stop();

            ManualPage sql = machines.open("sql/postgresql.md");
            Machines.ready(machines.start(sql, 1, "chronik start"));
            await().untilAsserted(() -> assertThat(sql.run("psql").out()).contains("demo-payments"));
        }
    }

    @Test
    void theArchiveIsUnpackedAndStarted() throws IOException {
        String pack = "../../packaging/pack \"$0\" | gzip -1 >\"$1/chronik-0.tar.gz\"";
        Command.run(
                        Deadline.get(),
                        List.of("bash", "-o", "pipefail", "-c", pack, Program.distribution() + "", directory + ""))
                .expectSuccess();
        try (Machines machines = new Machines(directory)) {
            ManualPage page = machines.open("install.md").environment("CHRONIK_CLASS_ARCHIVE", "off");

            Machines.ready(machines.start(page, 1, "tar xzf"));
            page.run("generate compose");

            assertThat(directory.resolve("compose.yaml")).content().contains("chronik-3:");
            page.exempt("apt install", "packaging/test/deb installs the package with dpkg")
                    .exempt("systemctl", "packaging/test/deb runs it")
                    .exempt("docker", "it needs a container engine; packaging/test/image runs the image without one")
                    .assertEveryCommandCovered();
        }
    }

    private ManualPage open(String name) {
        ManualPage page = ManualPage.of(name, directory).environment("CHRONIK_BOOTSTRAP", node.bootstrap());
        pages.add(page);
        return page;
    }

    private List<String> values(String topic) {
        List<String> values = new ArrayList<>();
        try (var consumer = Clients.consumer(node)) {
            Clients.readAll(consumer, topic, record -> values.add(record.value()));
        }
        return values;
    }

    private String chronik(String line) {
        return Cli.run(node, line.split(" ")).expectSuccess().out();
    }
}
