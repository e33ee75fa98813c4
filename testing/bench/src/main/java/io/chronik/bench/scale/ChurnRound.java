package io.chronik.bench.scale;

import io.chronik.bench.load.HttpCalls;
import io.chronik.bench.load.queue.ShareGroup;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.IntSupplier;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/// Creates a topic, uses it with new clients, and deletes it. The rounds take turns with the kinds of producer and
/// group, and with the nodes. Producers and groups also leave state on `lastingTopic`, where it has to expire.
record ChurnRound(Testbed testbed, String lastingTopic, int number) {
    private static final int PARTITIONS = 6;
    private static final int RECORDS = 60;
    private static final int CONNECTIONS = 30;
    private static final Duration POLL = Duration.ofMillis(200);

    void run() {
        Testbed.get(testbed.admin()
                .createTopics(List.of(new NewTopic(name(), PARTITIONS, (short) 3)))
                .all());
        produce(number % 2 == 0);
        switch (number % 3) {
            case 0 -> consume("classic");
            case 1 -> consume("consumer");
            default -> consumeShared();
        }
        abandonFetches();
        query(testbed.http(number % 3 + 1));
        Testbed.get(testbed.admin().deleteTopics(List.of(name())).all());
    }

    private String name() {
        return "churn_" + number;
    }

    private Map<String, Object> settings(Map<String, Object> own) {
        Map<String, Object> all = new HashMap<>(own);
        all.put("bootstrap.servers", testbed.cluster().target().bootstrap());
        all.put("client.id", name());
        return all;
    }

    private void produce(boolean transactional) {
        var settings = settings(transactional ? Map.of("transactional.id", name()) : Map.of());
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            if (transactional) {
                producer.initTransactions();
                producer.beginTransaction();
            }
            for (int i = 0; i < RECORDS; i++) {
                for (String topic : List.of(name(), lastingTopic)) {
                    var _ = producer.send(new ProducerRecord<>(topic, "k" + i, "{\"n\":" + i + "}"));
                }
            }
            if (transactional) producer.commitTransaction();
        }
    }

    private void consume(String protocol) {
        var settings = settings(Map.of(
                "group.id",
                name(),
                "group.protocol",
                protocol,
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest"));
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(name()));
            receiveAll(() -> consumer.poll(POLL).count());
            consumer.commitSync(Map.of(new TopicPartition(lastingTopic, 0), new OffsetAndMetadata(0)));
        }
    }

    /// Neither a share group nor its config expires.
    private void consumeShared() {
        String reset = "share.auto.offset.reset";
        testbed.configure(ConfigResource.Type.GROUP, name(), reset, "earliest");
        try (var consumer = new ShareGroup(testbed.cluster().target(), name()).join()) {
            receiveAll(() -> consumer.poll(POLL).count());
        }
        retry(() ->
                Testbed.get(testbed.admin().deleteShareGroups(List.of(name())).all()));
        testbed.configure(ConfigResource.Type.GROUP, name(), reset, null);
    }

    private void receiveAll(IntSupplier poll) {
        int received = 0;
        while (received < RECORDS) {
            testbed.onProgress(name() + " has delivered " + received + " records");
            received += poll.getAsInt();
        }
        testbed.onProgress("");
        if (received != RECORDS) throw new IllegalStateException(name() + " delivered " + received + " records");
    }

    /// Each connection closes while its fetch waits.
    private void abandonFetches() {
        for (int i = 0; i < CONNECTIONS; i++) {
            try (RawConnection connection = new RawConnection(testbed.cluster().node(i % 3 + 1))) {
                var request = PartitionReader.request()
                        .setSessionEpoch(0)
                        .setMinBytes(1 << 20)
                        .setMaxWaitMs(30_000);
                PartitionReader.add(request, new TopicPartition(name(), i / 3 % PARTITIONS), 0);
                connection.send(request);
            }
        }
    }

    private void query(HttpCalls http) {
        retry(() -> {
            var _ = http.text("/metrics");
            var _ = http.get("/v1/topics/" + name());
            var _ = http.get("/v1/topics/" + name() + "/records");
            var rows = http.post("/v1/sql", "{\"query\": \"SELECT count(n) FROM " + name() + "\"}")
                    .required("rows");
            if (rows.path(0).path(0).asInt() != RECORDS)
                throw new IllegalStateException("SQL counted " + rows + " records in " + name());
        });
    }

    /// A request may fail on a busy machine. A wrong result is not retried.
    private void retry(Runnable requests) {
        for (int attempt = 1; ; attempt++) {
            try {
                requests.run();
                return;
            } catch (UncheckedIOException | CompletionException e) {
                if (attempt == 12) throw e;
                testbed.print(name() + " retries after " + e.getMessage());
                Testbed.sleep(5);
            }
        }
    }
}
