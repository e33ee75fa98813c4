package io.chronik.search.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.chronik.admin.scan.MemoryTopics;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.admin.schema.SchemaCache;
import io.chronik.api.history.LogFacts;
import io.chronik.api.history.LogPosition;
import io.chronik.search.MemoryLogs;
import io.chronik.search.mapping.Analyzers;
import io.chronik.search.mapping.FieldQueries;
import io.chronik.search.mapping.IndexView;
import io.chronik.search.mapping.MappedRecord;
import io.chronik.search.mapping.Mapping;
import io.chronik.search.mapping.NamedFields;
import io.chronik.search.mapping.RecordAddress;
import io.chronik.search.mapping.RecordMapper;
import io.chronik.search.mapping.RecordText;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.mapping.VectorField;
import io.chronik.search.message.SearchResponse;
import io.chronik.search.protocol.IndexSpec;
import io.chronik.search.protocol.LogSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.index.NoMergePolicy;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.apache.lucene.util.IOSupplier;

/// Topics in memory with their indexes. JSON may use single quotes for double quotes.
final class IndexedTopics implements IndexView.Source {
    static final long NOW_MS = Instant.parse("2026-03-10T12:00:00Z").toEpochMilli();
    static final ObjectMapper JSON = new ObjectMapper();

    final MemoryTopics log = new MemoryTopics();
    /// Each reading of the clock moves it by this much.
    final AtomicLong tickMs = new AtomicLong();
    final Map<String, float[]> embeddings = new HashMap<>();
    LogSource logs = new MemoryLogs(log);
    int openViews;

    private final RecordDecoder decoder = new RecordDecoder(log.registry(), new SchemaCache(), () -> 0);
    private final Map<String, Topic> topics = new HashMap<>();
    private final AtomicLong clockMs = new AtomicLong(NOW_MS);
    private final Searches searches = new Searches(this, () -> Instant.ofEpochMilli(clockMs.getAndAdd(tickMs.get())));

    Topic create(String name) {
        return create(name, "standard", Optional.empty());
    }

    Topic create(String name, String analyzer, Optional<VectorField> vectors) {
        topics.put(name, new Topic(log.create(name, 3), analyzer, vectors));
        return topics.get(name);
    }

    SearchResponse.Reply reply(String body, String... names) {
        return searches.search(log, true, List.of(names), body);
    }

    JsonNode search(String body, String... names) {
        SearchResponse.Reply reply = reply(body.replace('\'', '"'), names);
        assertThat(reply.status()).as("%s: %s", body, reply.json()).isEqualTo(200);
        return parse(reply.json());
    }

    /// The status, the type and the reason.
    String error(String body, String... names) {
        SearchResponse.Reply reply = reply(body.replace('\'', '"'), names);
        JsonNode error = parse(reply.json()).path("error");
        return reply.status() + " " + error.path("type").asText() + " "
                + error.path("reason").asText();
    }

    JsonNode mapping(String name) {
        return parse(searches.mapping(log, List.of(name)).json());
    }

    static JsonNode json(String singleQuoted) {
        return parse(singleQuoted.replace('\'', '"'));
    }

    static JsonNode parse(String json) {
        return io(() -> JSON.readTree(json));
    }

    static List<JsonNode> hits(JsonNode response) {
        return response.at("/hits/hits").valueStream().toList();
    }

    static List<String> keys(JsonNode response) {
        return hits(response).stream().map(hit -> hit.get("_key").asText()).toList();
    }

    private static <T> T io(IOSupplier<T> action) {
        try {
            return action.get();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public IndexView open(String name) {
        Topic topic = topics.get(name);
        if (topic == null) throw SearchRefused.unavailable(name, "It has no index.");
        topic.endSegment();
        openViews++;
        return topic;
    }

    @Override
    public List<LogFacts> facts(Uuid topicId, List<Integer> partitions) {
        return logs.facts(topicId, partitions);
    }

    final class Topic implements IndexView {
        boolean isReady = true;

        /// How many of the next views get a transaction while they are opened.
        int racingTransactions;

        private final ScannedTopic source;
        private final Analyzer analyzer;
        private final Optional<VectorField> vectors;
        private final RecordMapper mapper;
        private final IndexWriter writer;
        private final long[] ends = new long[3];
        private DirectoryReader reader;

        private Topic(ScannedTopic source, String analyzerName, Optional<VectorField> vectors) {
            this.source = source;
            this.vectors = vectors;
            analyzer = Analyzers.named(analyzerName);
            var spec = vectors.map(
                    field -> new IndexSpec.Vectors(field.path(), List.of(), Optional.empty(), field.similarity()));
            mapper = new RecordMapper(
                    new NamedFields(
                            new IndexSpec(source.name(), source.id(), false, analyzerName, List.of(), spec), Map.of()),
                    Mapping.EMPTY,
                    List.of());
            var config = new IndexWriterConfig(analyzer).setMergePolicy(NoMergePolicy.INSTANCE);
            writer = io(() -> new IndexWriter(new ByteBuffersDirectory(), config));
            reader = io(() -> DirectoryReader.open(writer));
        }

        Topic add(String key, String singleQuoted) {
            append(0, NOW_MS, key, singleQuoted.replace('\'', '"'));
            return this;
        }

        void append(int partition, long timestampMs, String key, String value) {
            appendBatch(partition, new SimpleRecord(timestampMs, Utils.utf8(key), Utils.utf8(value)));
        }

        void appendBatch(int partition, SimpleRecord... records) {
            log.append(source.name(), partition, records);
            for (SimpleRecord record : records) {
                var text = RecordText.typed(
                        decoder, source.name(), record.key(), record.value(), List.of(record.headers()));
                MappedRecord mapped =
                        mapper.map(new RecordAddress(partition, ends[partition]++), record.timestamp(), text);
                List<IndexableField> fields = new ArrayList<>(mapped.fields());
                if (mapped.vector() != null) fields.add(vectors.orElseThrow().field(mapped.vector()));
                io(() -> writer.addDocument(fields));
            }
        }

        /// Deletes the document, and leaves the record in the log.
        void delete(String key) {
            io(() -> writer.deleteDocuments(FieldQueries.keyword(analyzer, Mapping.KEY, key)));
        }

        void endSegment() {
            reader = Objects.requireNonNullElse(io(() -> DirectoryReader.openIfChanged(reader)), reader);
        }

        @Override
        public String topic() {
            return source.name();
        }

        @Override
        public Uuid topicId() {
            return source.id();
        }

        @Override
        public IndexReader reader() {
            return reader;
        }

        @Override
        public Mapping mapping() {
            return mapper.mapping();
        }

        @Override
        public Analyzer analyzer() {
            return analyzer;
        }

        @Override
        public Optional<VectorField> vectors() {
            return vectors;
        }

        @Override
        public float[] embed(String text) {
            return Optional.ofNullable(embeddings.get(text)).orElseThrow(() -> SearchRefused.invalid("no embedding"));
        }

        @Override
        public List<LogPosition> ends() {
            return IntStream.range(0, ends.length)
                    .mapToObj(i -> new LogPosition(source.id(), i, ends[i], 0))
                    .toList();
        }

        @Override
        public long transactionAgeMs() {
            return racingTransactions-- > 0 ? 0 : Long.MAX_VALUE;
        }

        @Override
        public boolean isReady() {
            return isReady;
        }

        @Override
        public void close() {
            openViews--;
        }
    }
}
