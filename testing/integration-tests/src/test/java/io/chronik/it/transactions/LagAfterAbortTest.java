package io.chronik.it.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.group.GroupDetails;
import io.chronik.admin.group.GroupReader;
import io.chronik.admin.group.Trend;
import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Pages;
import io.chronik.it.node.TempDirs;
import io.chronik.protocol.NodeClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The metric, and the group details that the CLI and the console show, agree on the lag in seconds.
@Tag("node")
class LagAfterAbortTest {
    private static final TopicPartition SALES = new TopicPartition("sales", 0);
    private static final long HOUR_S = 3_600;

    private final Path directory = TempDirs.create("chronik-it-lag");
    private final NodeProcess node = Nodes.quick(NodeProcess.in(directory));

    @AfterEach
    void stop() {
        node.close();
        TempDirs.delete(directory);
    }

    @Test
    void onlyCommittedRecordsThatStillExistAddToTheLagInSeconds() {
        node.start();
        try (Admin admin = Clients.admin(node);
                var producer = Clients.producer(node, "transactional.id", "till")) {
            producer.initTransactions();
            begin(producer, 2 * HOUR_S);
            Clients.get(admin.alterConsumerGroupOffsets("books", Map.of(SALES, new OffsetAndMetadata(0)))
                    .all());
            assertLag(admin, "an open transaction", 0);

            producer.abortTransaction();
            assertLag(admin, "an aborted transaction", 0);

            begin(producer, HOUR_S);
            producer.commitTransaction();
            assertLag(admin, "a committed transaction", HOUR_S);

            Clients.get(admin.deleteRecords(Map.of(SALES, RecordsToDelete.beforeOffset(3)))
                    .all());
            assertLag(admin, "its record is deleted", 0);

            Awaitility.await("a trend").pollInterval(Duration.ofSeconds(1)).until(() -> {
                begin(producer, HOUR_S);
                producer.abortTransaction();
                return details(admin).trend() != null;
            });
            assertThat(details(admin).trend()).isEqualTo(Trend.steady);
        }
    }

    private static void begin(KafkaProducer<String, String> producer, long ageS) {
        producer.beginTransaction();
        long timeMs = System.currentTimeMillis() - 1_000 * ageS;
        Clients.get(producer.send(new ProducerRecord<>(SALES.topic(), 0, timeMs, "k", "v")));
    }

    private void assertLag(Admin admin, String when, long seconds) {
        long most = seconds == 0 ? 0 : seconds + HOUR_S / 2;
        Awaitility.await(when).untilAsserted(() -> {
            GroupDetails group = details(admin);
            assertThat(group.totalLag()).isPositive();
            assertThat(group.lagSeconds()).isBetween(seconds, most);
            assertThat(Pages.get(node.httpAddress(), "/metrics")
                            .body()
                            .lines()
                            .filter(line -> line.startsWith("chronik_consumergroup_lag_seconds{"))
                            .map(line -> Math.round(Double.parseDouble(line.substring(line.lastIndexOf(' '))))))
                    .singleElement()
                    .matches(metric -> metric >= seconds && metric <= most);
        });
    }

    private GroupDetails details(Admin admin) {
        try (NodeClient wire = new NodeClient(Map.of("bootstrap.servers", node.bootstrap()))) {
            return new GroupReader(admin, wire, 30_000)
                    .details(List.of(GroupReader.named(admin, "books")))
                    .getFirst();
        }
    }
}
