package io.chronik.bench.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.chronik.bench.load.HttpCalls;
import io.chronik.bench.load.JavaProducer;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Target;
import io.chronik.bench.load.Topics;
import io.chronik.bench.machine.ProcessFigures;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/// A client of one node, which fills topics and queries them over HTTP.
public final class QueriedNode implements AutoCloseable {
    static final int PARTITIONS = 6;
    static final JsonMapper JSON = new JsonMapper();

    private static final int FIXED_RATE = 10_000;
    private static final double FIXED_RATE_SECONDS = 4;
    private static final double IDLE_CPU_SECONDS = 0.05;

    final Topics topics;
    final Path work;
    final HttpCalls http;

    private final Target target;
    private final KafkaProducer<String, String> producer;

    record Answer(List<List<String>> rows, long bytesRead, long recordsRead, long parquetRecords) {}

    record Index(long documents, long sizeBytes) {}

    /// @param work a directory for the peers' files
    public QueriedNode(Target target, HttpCalls http, Path work) {
        this.http = http;
        this.target = target;
        this.work = work;
        Map<String, Object> settings = target.settings(Map.of("bootstrap.servers", target.bootstrap()));
        topics = new Topics(target);
        producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    String create(Map<String, String> configs) {
        return topics.createReplicated(PARTITIONS, 1, configs);
    }

    String fill(Payments payments) {
        String topic = create(Map.of());
        fill(topic, payments.count(), payments::timestampMs, payments::json);
        return topic;
    }

    void fill(String topic, int count, IntToLongFunction timestampMs, IntFunction<String> value) {
        for (int i = 0; i < count; i++) {
            var _ = producer.send(
                    new ProducerRecord<>(topic, i % PARTITIONS, timestampMs.applyAsLong(i), null, value.apply(i)));
        }
        producer.flush();
        if (topics.count(topic, PARTITIONS) != count) throw new IllegalStateException("not all records were written");
    }

    /// Returns when the record is acknowledged.
    void send(String topic, String value) throws ExecutionException, InterruptedException {
        producer.send(new ProducerRecord<>(topic, value)).get();
    }

    Answer query(String text) {
        JsonNode result =
                http.post("/v1/sql", JSON.valueToTree(Map.of("query", text)).toString());
        JsonNode stats = result.required("stats");
        return new Answer(
                result.required("rows")
                        .valueStream()
                        .map(row -> row.valueStream().map(JsonNode::asText).toList())
                        .toList(),
                stats.required("bytesRead").asLong(),
                stats.required("recordsRead").asLong(),
                stats.required("parquetRecords").asLong());
    }

    /// The hits of a search.
    JsonNode search(String topic, String body) {
        return http.post("/v1/search/" + topic + "/_search", body).path("hits").path("hits");
    }

    Optional<Index> index(String topic) {
        return http.get("/v1/search/indexes")
                .required("indexes")
                .valueStream()
                .filter(index -> index.path("topic").asText().equals(topic))
                .map(index -> new Index(
                        index.path("documents").asLong(),
                        index.path("sizeBytes").asLong()))
                .findFirst();
    }

    /// Waits until the topic's index has at least this many documents.
    Index awaitIndex(String topic, long documents) {
        Timing.await(() ->
                index(topic).filter(index -> index.documents() >= documents).isPresent());
        return index(topic).orElseThrow();
    }

    /// Produces 10,000 records a second to a topic of its own.
    Measured produceAtFixedRate() {
        String topic = create(Map.of());
        try {
            return new JavaProducer(target, topic, 200, 16 << 10, 5).atRate(FIXED_RATE, 1, FIXED_RATE_SECONDS);
        } finally {
            topics.delete(topic);
        }
    }

    Measured produceAtFixedRate(String topic, byte[] value) {
        return new JavaProducer(target, topic, value, 16 << 10, 5).atRate(FIXED_RATE, 1, FIXED_RATE_SECONDS);
    }

    ProcessHandle process() {
        return ProcessHandle.of(target.pids().getFirst()).orElseThrow();
    }

    /// Waits until background work, such as a merge, no longer takes from what is measured next.
    void awaitIdleChildren() {
        double[] lastSeconds = {-1};
        Timing.await(() -> {
            double before = lastSeconds[0];
            lastSeconds[0] = process()
                    .children()
                    .flatMap(child -> child.info().totalCpuDuration().stream())
                    .mapToDouble(cpu -> cpu.toMillis() / 1e3)
                    .sum();
            return lastSeconds[0] - before < IDLE_CPU_SECONDS;
        });
    }

    /// The node's children that run queries.
    List<ProcessHandle> sqlChildren() {
        return children("SqlChild");
    }

    List<ProcessHandle> icebergChildren() {
        return children("io.chronik.iceberg.");
    }

    private List<ProcessHandle> children(String mainClass) {
        return process()
                .children()
                .filter(child -> ProcessFigures.commandLine(child.pid()).contains(mainClass))
                .toList();
    }

    @Override
    public void close() {
        producer.close();
        topics.close();
    }
}
