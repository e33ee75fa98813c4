package io.chronik.it.years;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// The acknowledged and committed records of a topic with one partition. Not thread-safe.
final class Records implements AutoCloseable {
    static final Duration FOR_EVER = Duration.ofDays(100_000);

    record Entry(
            long offset, Instant time, String key, @Nullable String value) {
        static Entry of(ConsumerRecord<String, String> record) {
            return new Entry(record.offset(), Instant.ofEpochMilli(record.timestamp()), record.key(), record.value());
        }
    }

    private final TopicPartition partition;
    private final KafkaConsumer<String, String> reader;
    private final NavigableMap<Long, Entry> entries = new TreeMap<>();
    private int count;

    Records(Site site, String topic, Map<String, String> configs) {
        partition = site.create(topic, configs);
        reader = reader(site);
    }

    static KafkaConsumer<String, String> reader(Node node) {
        return Clients.consumer(
                node, "isolation.level", "read_committed", "fetch.max.wait.ms", 10, "allow.auto.create.topics", false);
    }

    TopicPartition partition() {
        return partition;
    }

    /// Writes records with new keys and values, which count as committed.
    List<Entry> append(KafkaProducer<String, String> producer, int recordCount) {
        List<Entry> written =
                IntStream.range(0, recordCount).mapToObj(_ -> send(producer)).toList();
        onCommitted(written);
        return written;
    }

    Entry send(KafkaProducer<String, String> producer) {
        count++;
        return send(producer, "key-" + count, "value-" + count);
    }

    Entry send(KafkaProducer<String, String> producer, String key, @Nullable String value) {
        var at = Clients.get(producer.send(new ProducerRecord<>(partition.topic(), key, value)));
        return new Entry(at.offset(), Instant.ofEpochMilli(at.timestamp()), key, value);
    }

    void onCommitted(List<Entry> written) {
        for (Entry entry : written)
            assertThat(entries.put(entry.offset, entry))
                    .as("the record before %s", entry)
                    .isNull();
    }

    List<Entry> all() {
        return List.copyOf(entries.values());
    }

    /// The offset after the last record that is older than `age`.
    long endOlderThan(Duration age) {
        return entries.values().stream()
                .filter(entry -> SharedClock.isOlder(entry.time, age))
                .mapToLong(entry -> entry.offset + 1)
                .max()
                .orElse(0);
    }

    /// The topic has nothing else, and all that is younger than `retention`.
    void check(Duration retention) {
        List<Entry> read = read(reader, partition);
        assertThat(all()).as("the records of %s", partition).containsAll(read);
        assertThat(read)
                .as("the records of %s", partition)
                .endsWith(entries.tailMap(endOlderThan(retention)).values().toArray(Entry[]::new));
    }

    /// The topic has nothing else, and each key has its latest value.
    void checkKeys() {
        List<Entry> read = read(reader, partition);
        assertThat(all()).as("the records of %s", partition).containsAll(read);
        assertThat(latest(read)).as("the keys of %s", partition).isEqualTo(latest(all()));
    }

    /// `topic` of another cluster or with another name has exactly these records.
    void checkCopy(KafkaConsumer<String, String> consumer, String topic) {
        assertThat(read(consumer, new TopicPartition(topic, 0)))
                .as("the copy %s", topic)
                .isEqualTo(all());
    }

    private static Map<String, String> latest(List<Entry> log) {
        Map<String, String> values = new TreeMap<>();
        for (Entry entry : log) values.compute(entry.key, (_, _) -> entry.value);
        return values;
    }

    /// It waits for the last record, whose marker may be on its way.
    private List<Entry> read(KafkaConsumer<String, String> consumer, TopicPartition from) {
        List<Entry> read = new ArrayList<>();
        consumer.assign(List.of(from));
        consumer.seekToBeginning(List.of(from));
        long endOffset = Math.max(
                entries.lastKey() + 1,
                Collections.max(consumer.endOffsets(List.of(from)).values()));
        Site.await("the records of " + from + " below " + endOffset)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    consumer.poll(Duration.ofMillis(50)).forEach(record -> read.add(Entry.of(record)));
                    return consumer.position(from) >= endOffset;
                });
        return read;
    }

    @Override
    public void close() {
        reader.close();
    }
}
