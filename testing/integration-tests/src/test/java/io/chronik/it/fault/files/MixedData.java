package io.chronik.it.fault.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.chronik.cli.Chronik;
import io.chronik.harness.Deadline;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.Program;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/// Plain, compacted, transactional and tiered topics, a group's offsets, a search index and Parquet copies.
final class MixedData {
    private static final int PARTITIONS = 5;
    private static final int BATCHES = 3;
    private static final String PADDING = "x".repeat(2_500);
    private static final String GROUP = "readers";

    private final ClusterProcess cluster;
    private final Path clientConfig;
    private final String transactional;
    private final String queried;
    private final Map<String, List<String>> keysByTopic = new LinkedHashMap<>();
    private final boolean hasQueries;
    private int round;

    MixedData(ClusterProcess cluster, Path clientConfig, boolean hasQueries) {
        this.hasQueries = hasQueries;
        int partitions = hasQueries ? 1 : PARTITIONS;
        this.cluster = cluster;
        this.clientConfig = clientConfig;
        create("plain", partitions, Map.of());
        create("compacted", partitions, Map.of("cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0"));
        create("tiered", partitions, Map.of("remote.storage.enable", "true", "local.retention.bytes", "10000"));
        transactional = create("transactional", partitions, Map.of());
        queried = create(
                "queried",
                1,
                hasQueries ? Map.of("chronik.search.enable", "true", "chronik.sql.parquet.enable", "true") : Map.of());
    }

    private String create(String prefix, int partitions, Map<String, String> own) {
        Map<String, String> configs = new HashMap<>(own);
        configs.put("segment.ms", "2000");
        String topic = cluster.createTopic(prefix, partitions, 3, configs);
        keysByTopic.put(topic, new ArrayList<>());
        return topic;
    }

    void write() {
        round++;
        try (var plain = Clients.producer(cluster);
                var atomic = Clients.producer(cluster, "transactional.id", "writer")) {
            atomic.initTransactions();
            atomic.beginTransaction();
            send(atomic, transactional, "aborted");
            atomic.abortTransaction();
            atomic.beginTransaction();
            keysByTopic.forEach((topic, keys) -> {
                var producer = topic.equals(transactional) ? atomic : plain;
                if (topic.startsWith("compacted")) send(producer, topic, "overwritten");
                for (int i = 0; i < BATCHES; i++) keys.addAll(send(producer, topic, round + "." + i));
            });
            atomic.commitTransaction();
        }
        Clients.get(cluster.admin()
                .alterConsumerGroupOffsets(GROUP, Map.of(new TopicPartition(queried, 0), new OffsetAndMetadata(round)))
                .all());
    }

    private static List<String> send(KafkaProducer<String, String> producer, String topic, String name) {
        List<String> keys = new ArrayList<>();
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        for (int i = 0; i < producer.partitionsFor(topic).size(); i++) {
            String key = name + "/" + i;
            keys.add(key);
            sent.add(producer.send(new ProducerRecord<>(topic, i, key, valueOf(key))));
        }
        sent.forEach(Clients::get);
        return keys;
    }

    private static String valueOf(String key) {
        return "word " + key + " " + PADDING;
    }

    void assertAllIsRead() {
        try (var consumer = Clients.consumer(cluster, "isolation.level", "read_committed", "fetch.max.wait.ms", 20)) {
            keysByTopic.forEach((topic, keys) -> {
                List<String> read = new ArrayList<>();
                assertTimeoutPreemptively(
                        Deadline.get(),
                        () -> Clients.readAll(consumer, topic, record -> {
                            assertThat(record.value()).isEqualTo(valueOf(record.key()));
                            if (!record.key().startsWith("overwritten")) read.add(record.key());
                        }),
                        topic);
                assertThat(read).as(topic).containsExactlyInAnyOrderElementsOf(keys);
            });
        }
        assertThat(Clients.get(cluster.admin().listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata())
                        .values())
                .extracting(OffsetAndMetadata::offset)
                .containsExactly((long) round);
    }

    void assertQueriesSeeAll(int node) {
        if (!hasQueries) return;
        int count = round * BATCHES;
        String sql = "SELECT 'n=' || count(*) || ';' FROM \"" + queried
                + "\" WHERE CAST(_value AS VARCHAR) LIKE 'word %" + PADDING + "'";
        ClusterProcess.await("SQL")
                .untilAsserted(() -> assertThat(query(node, "sql", sql)).contains("n=" + count + ";"));
        ClusterProcess.await("search")
                .untilAsserted(
                        () -> assertThat(query(node, "search", queried, "word", "--limit", "10000", "-o", "json"))
                                .contains(keysByTopic.getOrDefault(queried, List.of())));
    }

    /// In a process of its own, because rows go to the standard output.
    private String query(int node, String... arguments) {
        List<String> command = Stream.concat(Stream.of(Program.launcher().toString()), addressed(node, arguments))
                .toList();
        return Command.run(Deadline.get(), command).expectSuccess().out();
    }

    private Stream<String> addressed(int node, String... arguments) {
        return Stream.concat(
                Stream.of(arguments),
                Stream.of(
                        "--command-config",
                        clientConfig.toString(),
                        "-b",
                        cluster.node(node).bootstrap()));
    }

    /// The output of a command that has succeeded.
    String chronik(int node, String... arguments) {
        String[] all = addressed(node, arguments).toArray(String[]::new);
        StringWriter out = new StringWriter();
        int exitCode = Chronik.commandLine(all)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(all);
        assertThat(exitCode).as("%s", out).isZero();
        return out.toString();
    }
}
