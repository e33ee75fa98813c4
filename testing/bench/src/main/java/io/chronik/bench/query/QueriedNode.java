package io.chronik.bench.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.chronik.admin.extension.ExtensionClient;
import io.chronik.admin.search.IndexStatus;
import io.chronik.admin.search.SearchRequest;
import io.chronik.admin.search.SearchResponse;
import io.chronik.admin.sql.SqlClient;
import io.chronik.admin.sql.SqlPage;
import io.chronik.admin.sql.SqlQuery;
import io.chronik.admin.sql.SqlStats;
import io.chronik.bench.load.JavaProducer;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Target;
import io.chronik.bench.load.Topics;
import io.chronik.bench.machine.ProcessFigures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/// A client of one node, which fills topics and queries them as the CLI does.
public final class QueriedNode implements AutoCloseable {
    static final int PARTITIONS = 6;
    static final JsonMapper JSON = new JsonMapper();

    private static final int FIXED_RATE = 10_000;
    private static final double FIXED_RATE_SECONDS = 4;

    final Topics topics;
    final Path work;

    private final Target target;
    private final SqlClient sql;
    private final ExtensionClient extensions;
    private final KafkaProducer<String, String> producer;

    record Answer(List<List<@Nullable String>> rows, SqlStats stats) {}

    /// @param work a directory for the peers' files
    public QueriedNode(Target target, Path work) {
        this.target = target;
        this.work = work;
        Map<String, Object> settings = target.settings(Map.of("bootstrap.servers", target.bootstrap()));
        topics = new Topics(target);
        sql = new SqlClient(settings);
        extensions = new ExtensionClient(settings);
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
        List<List<@Nullable String>> rows = new ArrayList<>();
        try (SqlClient.Result result = sql.query(SqlQuery.of(text))) {
            while (true) {
                SqlPage page = result.next();
                if (page.error().isPresent())
                    throw new IllegalStateException(page.error().get().message());
                rows.addAll(page.rows());
                if (page.isLast()) return new Answer(rows, page.stats());
            }
        }
    }

    /// The hits of a search.
    JsonNode search(String topic, String body) throws IOException {
        var reply = (SearchResponse.Reply)
                extensions.send(SearchRequest.EXTENSION, new SearchRequest.Search(List.of(topic), body));
        if (reply.status() != 200) throw new IllegalStateException(reply.json());
        return JSON.readTree(reply.json()).path("hits").path("hits");
    }

    Optional<IndexStatus> index(String topic) {
        var all = (SearchResponse.Indexes) extensions.send(SearchRequest.EXTENSION, new SearchRequest.Status());
        return all.indexes().stream()
                .filter(index -> index.topic().equals(topic))
                .findFirst();
    }

    /// Waits until the topic's index has at least this many documents.
    IndexStatus awaitIndex(String topic, long documents) {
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

    /// The node's children that run queries.
    List<ProcessHandle> sqlChildren() {
        return ProcessHandle.of(target.pids().getFirst())
                .orElseThrow()
                .children()
                .filter(child -> ProcessFigures.commandLine(child.pid()).contains("SqlChild"))
                .toList();
    }

    @Override
    public void close() {
        producer.close();
        extensions.close();
        sql.close();
        topics.close();
    }
}
