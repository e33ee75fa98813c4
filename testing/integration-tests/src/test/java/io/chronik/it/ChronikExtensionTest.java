package io.chronik.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import io.chronik.junit.ChronikExtension;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;

@Tag("node")
@ResourceLock("spring.kafka.bootstrap-servers")
class ChronikExtensionTest {
    @RegisterExtension
    static final ChronikExtension KAFKA = new ChronikExtension().topic("orders", 2);

    private final Node node = new Node() {
        @Override
        public int port() {
            return URI.create("//" + KAFKA.bootstrapServers()).getPort();
        }

        @Override
        public boolean isChronik() {
            return true;
        }
    };

    private static ProducerRecord<String, String> order(int partition) {
        return new ProducerRecord<>("orders", partition, null, "tea");
    }

    @RepeatedTest(2)
    void eachTestFindsNothingOfTheOneBefore() {
        assertThat(System.getProperty("spring.kafka.bootstrap-servers")).isEqualTo(node.bootstrap());
        try (var admin = Clients.admin(node);
                var producer = Clients.producer(node)) {
            assertThat(Clients.get(admin.listTopics().names())).containsExactly("orders");
            assertThat(Clients.get(admin.listGroups().all())).isEmpty();
            assertThat(Clients.get(producer.send(order(1))).offset()).isZero();

            Clients.get(producer.send(new ProducerRecord<>("other", "left behind")));
            Clients.get(admin.alterConsumerGroupOffsets(
                            "g", Map.of(new TopicPartition("orders", 1), new OffsetAndMetadata(1)))
                    .all());
            KAFKA.refuse(1, "INVALID_RECORD");
        }
    }

    @RepeatedTest(2)
    void aShareConsumerGetsOnlyTheRecordsOfItsOwnTest() {
        try (var admin = Clients.admin(node);
                var producer = Clients.producer(node);
                var consumer = new KafkaShareConsumer<>(
                        Map.of("bootstrap.servers", node.bootstrap(), "group.id", "workers"),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            // Given
            assertThat(Clients.get(admin.listGroups().all())).isEmpty();
            var earliest = new ConfigEntry("share.auto.offset.reset", "earliest");
            Clients.get(admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.GROUP, "workers"),
                            List.of(new AlterConfigOp(earliest, AlterConfigOp.OpType.SET))))
                    .all());
            Clients.get(producer.send(order(1)));

            // When
            consumer.subscribe(List.of("orders"));
            var records = Awaitility.await()
                    .pollInSameThread()
                    .until(() -> consumer.poll(Duration.ofSeconds(1)), polled -> !polled.isEmpty());

            // Then
            assertThat(records)
                    .singleElement()
                    .satisfies(only -> assertThat(only.offset()).isZero());
        }
    }

    @Test
    void whatIsRefusedIsNotWritten() {
        try (var producer = Clients.producer(node, "enable.idempotence", false)) {
            KAFKA.refuse(1, "TOPIC_AUTHORIZATION_FAILED");
            assertThatThrownBy(() -> producer.send(order(0)).get())
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
            assertThat(Clients.get(producer.send(order(0))).offset()).isZero();
        }
    }

    @Test
    void aSlowNodeAnswersLate() {
        try (var producer = Clients.producer(node)) {
            Clients.get(producer.send(order(0)));
            KAFKA.slow(Duration.ofMillis(500));
            long beginNs = System.nanoTime();
            Clients.get(producer.send(order(0)));
            assertThat(Duration.ofNanos(System.nanoTime() - beginNs)).isGreaterThanOrEqualTo(Duration.ofMillis(500));
        }
    }

    @Test
    void aPartitionWithoutALeaderWaitsAndOthersGoOn() {
        try (var producer = Clients.producer(node)) {
            Clients.get(producer.send(order(0)));
            KAFKA.loseLeadership("orders", 0);
            var waiting = producer.send(order(0));
            Clients.get(producer.send(order(1)));
            Clients.get(producer.send(order(1)));
            assertThat(waiting).isNotDone();

            KAFKA.heal();
            assertThat(Clients.get(waiting).offset()).isOne();
        }
    }

    @Test
    void aRestartKeepsAddressAndRecords() {
        try (var producer = Clients.producer(node)) {
            Clients.get(producer.send(order(0)));
            KAFKA.stop();
            assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), node.port()).close())
                    .isInstanceOf(IOException.class);

            KAFKA.restart();
            assertThat(Clients.get(producer.send(order(0))).offset()).isOne();
        }
    }
}
