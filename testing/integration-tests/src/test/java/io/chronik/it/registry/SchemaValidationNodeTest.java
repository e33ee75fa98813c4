package io.chronik.it.registry;

import static io.chronik.it.node.Clients.get;
import static io.chronik.it.registry.RegistryHttp.schema;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Schema validation in a real node, as the Java producer sees it.
@Tag("node")
class SchemaValidationNodeTest {
    private static final String VALUES = "chronik.value.schema.validation";
    private static final byte[] NOT_AVRO = {'s', 'e', 'c', 'r', 'e', 't'};

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private static Path directory;

    @SuppressWarnings("NullAway.Init")
    private static NodeProcess node;

    @SuppressWarnings("NullAway.Init")
    private static Admin admin;

    private final RegistryHttp registry = RegistryHttp.at(node.httpAddress());

    @BeforeAll
    static void start() {
        node = Nodes.quick(NodeProcess.in(directory)).start();
        admin = Clients.admin(node);
    }

    @AfterAll
    static void stop() {
        admin.close();
        node.close();
    }

    @Test
    void theProducerLearnsWhichRecordIsInvalidAndGoesOn() {
        create("orders", Map.of("confluent.value.schema.validation", "true"));
        byte[] valid = value(registry.idOf("orders-value", schema(1)), 7);

        try (KafkaProducer<byte[], byte[]> producer = Clients.byteProducer(node, "linger.ms", "20000")) {
            // When
            Future<RecordMetadata> innocent = producer.send(new ProducerRecord<>("orders", valid));
            Future<RecordMetadata> invalid = producer.send(new ProducerRecord<>("orders", NOT_AVRO));
            producer.flush();
            Future<RecordMetadata> resent = producer.send(new ProducerRecord<>("orders", valid));
            producer.flush();

            // Then
            assertThatThrownBy(() -> get(invalid))
                    .isInstanceOf(InvalidRecordException.class)
                    .hasMessageContaining("The value has no schema id");
            assertThatThrownBy(() -> get(innocent)).hasMessageContaining("part of a batch");
            assertThat(get(resent).offset()).isZero();
        }
    }

    @Test
    void pipelinedBatchesOfATransactionKeepTheirOrderWhileSchemasAreAdded() {
        create("payments", Map.of(VALUES, "payload"));
        List<Future<RecordMetadata>> sent = new ArrayList<>();

        // When
        try (KafkaProducer<byte[], byte[]> producer = Clients.byteProducer(
                node, "transactional.id", "t", "batch.size", "100", "linger.ms", "0", "compression.type", "lz4")) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int version = 0; version < 5; version++) {
                byte[] value = value(registry.idOf("payments-value", schema(100 + version)), version);
                for (int i = 0; i < 100; i++) sent.add(producer.send(new ProducerRecord<>("payments", value)));
            }
            producer.commitTransaction();
        }

        // Then
        assertThat(sent)
                .map(future -> get(future).offset())
                .isEqualTo(LongStream.range(0, 500).boxed().toList());
    }

    @Test
    void aTopicCanBeTriedOutAndThenEnforcedAtOnce() {
        create("trial", Map.of(VALUES, "id", "chronik.schema.validation.action", "log"));

        try (KafkaProducer<byte[], byte[]> producer = Clients.byteProducer(node)) {
            assertThat(get(producer.send(new ProducerRecord<>("trial", NOT_AVRO)))
                            .offset())
                    .isZero();
            set("trial", "chronik.schema.validation.action", "reject");
            assertThatThrownBy(() -> get(producer.send(new ProducerRecord<>("trial", value(999, 1)))))
                    .isInstanceOf(InvalidRecordException.class);
        }

        assertThat(RegistryHttp.at(node.httpAddress())
                        .with("Content-Type", "text/plain")
                        .get("/metrics")
                        .body())
                .contains(
                        "chronik_schema_validation_records_total{topic=\"trial\"} 2.0",
                        "chronik_schema_validation_failures_total{reason=\"no_schema_id\",topic=\"trial\"} 1.0",
                        "chronik_schema_validation_failures_total{reason=\"unknown_schema\",topic=\"trial\"} 1.0");
        assertThat(String.join("\n", node.logLines()))
                .contains("records failed schema validation")
                .doesNotContain("secret");
    }

    @Test
    void badAndContradictorySettingsAreRejected() {
        create("settings", Map.of(VALUES, "payload"));

        assertThatThrownBy(() -> set("settings", "confluent.value.schema.validation", "false"))
                .isInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining("contradicts");
        assertThatThrownBy(() -> create("both", Map.of(VALUES, "off", "confluent.value.schema.validation", "true")))
                .hasMessageContaining("contradicts");
        assertThatThrownBy(() -> set("settings", VALUES, "true")).hasMessageContaining("one of off, id, payload");
    }

    private static void create(String topic, Map<String, String> configs) {
        get(admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(configs)))
                .all());
    }

    private static void set(String topic, String name, String value) {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        get(admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(change)))
                .all());
    }

    /// A record of [RegistryHttp#schema], whose only field is a small int.
    private static byte[] value(int schemaId, int number) {
        return ByteBuffer.allocate(6)
                .put((byte) 0)
                .putInt(schemaId)
                .put((byte) (number << 1))
                .array();
    }
}
