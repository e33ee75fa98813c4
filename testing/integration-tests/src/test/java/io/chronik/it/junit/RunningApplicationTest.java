package io.chronik.it.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.chronik.it.node.Clients;
import io.chronik.junit.ChronikExtension;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;

/// What chronik-junit keeps and removes while clients outlive the tests.
@Tag("node")
@ResourceLock("spring.kafka.bootstrap-servers")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RunningApplicationTest {
    @RegisterExtension
    static final ChronikExtension KAFKA = new ChronikExtension()
            .topic("declared", 3)
            .topic("payments", 1)
            .topic("prices", 1, Map.of("cleanup.policy", "compact"))
            .topic("shop-changelog", 1)
            .topic("counter-totals-changelog", 1);

    private final String addressAtConstruction = System.getProperty("spring.kafka.bootstrap-servers");
    private final ExtensionNode node = new ExtensionNode(KAFKA);
    private final KafkaProducer<String, String> producer = Clients.producer(node);
    private final KafkaProducer<String, String> transactional = Clients.producer(node, "transactional.id", "shop");
    private final KafkaConsumer<String, String> listener = Clients.consumer(
            node, "group.id", "shop", "auto.offset.reset", "earliest", "isolation.level", "read_committed");
    private final KafkaConsumer<String, String> behind = Clients.consumer(node, "auto.offset.reset", "none");
    private final KafkaConsumer<String, String> reader = Clients.consumer(node, "auto.offset.reset", "earliest");
    private final List<AutoCloseable> clients =
            new ArrayList<>(List.of(producer, transactional, listener, behind, reader));

    @BeforeAll
    void start() {
        node.create("tiered", 1, Map.of("remote.storage.enable", "true"));
        node.create("backlog", 1, Map.of());
        transactional.initTransactions();
        listener.subscribe(List.of("prices", "payments"));
        node.send("prices");
        Clients.poll(listener, 1);
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable client : clients) client.close();
    }

    @Test
    void theAddressIsSetBeforeTheInstanceExists() {
        assertThat(addressAtConstruction).isEqualTo(KAFKA.bootstrapServers());
    }

    @RepeatedTest(2)
    void aCompactedTopicIsEmptiedUnderItsListener(RepetitionInfo repetition) {
        long offset = send("prices");
        assertThat(Clients.poll(listener, 1)).extracting(ConsumerRecord::offset).containsExactly(offset);
        if (repetition.getCurrentRepetition() > 1)
            assertThat(startOffset("prices")).isEqualTo(offset);
        try (var admin = Clients.admin(node)) {
            var configs =
                    Clients.get(admin.describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, "prices")))
                            .all());
            assertThat(configs.values())
                    .extracting(config -> config.get("cleanup.policy").value())
                    .containsExactly("compact");
        }
    }

    @RepeatedTest(2)
    void anAbandonedTransactionDoesNotBlockTheApplications() {
        transactional.beginTransaction();
        Clients.get(transactional.send(new ProducerRecord<>("payments", "paid")));
        transactional.commitTransaction();
        assertThat(Clients.poll(listener, 1)).extracting(ConsumerRecord::value).containsExactly("paid");

        var abandoned = Clients.producer(
                node, "transactional.id", UUID.randomUUID().toString(), "transaction.timeout.ms", 900_000);
        abandoned.initTransactions();
        abandoned.beginTransaction();
        Clients.get(abandoned.send(new ProducerRecord<>("payments", "open")));
        abandoned.close(Duration.ZERO);
    }

    @RepeatedTest(2)
    void aDeclaredTopicGetsItsSettingsBackUnderItsListener() {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, "prices");
        try (var admin = Clients.admin(node)) {
            assertThat(Clients.get(admin.describeConfigs(List.of(topic)).all()).values())
                    .extracting(config -> config.get("max.message.bytes").value())
                    .doesNotContain("1000");
            var limit = new AlterConfigOp(new ConfigEntry("max.message.bytes", "1000"), AlterConfigOp.OpType.SET);
            Clients.get(
                    admin.incrementalAlterConfigs(Map.of(topic, List.of(limit))).all());
        }
    }

    @RepeatedTest(2)
    void aDeclaredTopicThatNobodyReadsStartsAtZero() {
        assertThat(send("declared")).isZero();
        assertThat(node.partitions("declared")).isEqualTo(3);
    }

    @RepeatedTest(2)
    void eachTestCanCreateATopicThatTheProducerKeepsUsing(RepetitionInfo repetition) {
        node.create("own", repetition.getCurrentRepetition(), Map.of());
        assertThat(send("own")).isZero();
        assertThat(node.partitions("own")).isEqualTo(repetition.getCurrentRepetition());
        assertThatThrownBy(() -> node.create("own", 1, Map.of())).hasStackTraceContaining("already exists");
    }

    @RepeatedTest(2)
    void anApplicationThatStartsInATestKeepsItsTopics(RepetitionInfo repetition) {
        if (repetition.getCurrentRepetition() == 1) {
            node.create("lazy", 6, Map.of());
            var started = Clients.producer(node);
            clients.add(started);
            started.partitionsFor("prices");
        }
        assertThat(node.partitions("lazy")).isEqualTo(6);
    }

    @RepeatedTest(2)
    void aTopicIsNotReplacedUnderItsConsumer(RepetitionInfo repetition) {
        Throwable rejection = catchThrowable(() -> node.create("ensured", 1, Map.of()));
        long offset = node.send("ensured");
        reader.assign(List.of(new TopicPartition("ensured", 0)));
        assertThat(Clients.poll(reader, 1)).extracting(ConsumerRecord::offset).containsExactly(offset);
        if (repetition.getCurrentRepetition() > 1) assertThat(rejection).hasStackTraceContaining("already exists");
    }

    @RepeatedTest(2)
    void aConsumerThatIsBehindGetsOnlyTheNewRecords() {
        long offset = send("backlog");
        behind.assign(List.of(new TopicPartition("backlog", 0)));
        behind.seek(new TopicPartition("backlog", 0), 0);
        assertThat(Clients.poll(behind, 1)).extracting(ConsumerRecord::offset).containsExactly(offset);
    }

    @RepeatedTest(2)
    void theChangelogOfRunningStreamsKeepsItsRecords(RepetitionInfo repetition) {
        if (repetition.getCurrentRepetition() == 1) {
            var streams = Clients.consumer(
                    node,
                    "group.id",
                    "counter",
                    "auto.offset.reset",
                    "earliest",
                    "partition.assignment.strategy",
                    NamedAsInStreams.class.getName());
            clients.add(streams);
            send("clicks");
            streams.subscribe(List.of("clicks"));
            Clients.poll(streams, 1);
        }
        assertThat(send("counter-totals-changelog")).isEqualTo(repetition.getCurrentRepetition() - 1);
        assertThat(startOffset("counter-totals-changelog")).isZero();
    }

    public static final class NamedAsInStreams extends RangeAssignor {
        @Override
        public String name() {
            return "stream";
        }
    }

    @RepeatedTest(2)
    void aTopicThatIsOnlyNamedLikeAChangelogIsEmptied() {
        assertThat(send("shop-changelog")).isZero();
    }

    @RepeatedTest(2)
    void sqlSeesOnlyThisTestsRecordsOfATieredTopic() throws Exception {
        send("tiered");
        try (var connection = DriverManager.getConnection(KAFKA.jdbcUrl());
                var statement = connection.createStatement();
                var rows = statement.executeQuery("SELECT count(*) FROM tiered")) {
            assertThat(rows.next()).isTrue();
            assertThat(rows.getLong(1)).isOne();
        }
    }

    @RepeatedTest(2)
    void schemasStay(RepetitionInfo repetition) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(KAFKA.schemaRegistryUrl() + "/subjects/a-value/versions"));
        if (repetition.getCurrentRepetition() == 1)
            request.header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString("{\"schema\": \"\\\"int\\\"\"}"));
        try (var http = HttpClient.newHttpClient()) {
            assertThat(http.send(request.build(), HttpResponse.BodyHandlers.discarding())
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    private long send(String topic) {
        return Clients.get(producer.send(new ProducerRecord<>(topic, 0, "key", "value")))
                .offset();
    }

    private long startOffset(String topic) {
        return listener.beginningOffsets(List.of(new TopicPartition(topic, 0)))
                .values()
                .iterator()
                .next();
    }
}
