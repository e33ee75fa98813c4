package io.chronik.it.link;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// All that a plain consumer gets from a topic, ordered by partition and offset.
record TopicContents(List<Entry> records, Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {
    static final String COMMITTED = "read_committed";
    static final String UNCOMMITTED = "read_uncommitted";

    record Position(int partition, long offset) {}

    record Entry(
            Position position,
            String timestamp,
            @Nullable String key,
            @Nullable String value,
            String headers) {
        static Entry of(ConsumerRecord<String, String> record) {
            return new Entry(
                    new Position(record.partition(), record.offset()),
                    record.timestampType() + " " + record.timestamp(),
                    record.key(),
                    record.value(),
                    Stream.of(record.headers().toArray())
                            .map(header -> header.key() + "=" + new String(header.value(), UTF_8))
                            .collect(Collectors.joining(",")));
        }
    }

    static TopicContents read(Node cluster, String topic, String isolation) {
        // Latin-1 keeps binary values apart.
        try (KafkaConsumer<String, String> consumer = Clients.consumer(
                cluster,
                "isolation.level",
                isolation,
                "deserializer.encoding",
                "ISO-8859-1",
                "allow.auto.create.topics",
                false,
                "fetch.max.wait.ms",
                20)) {
            List<Entry> records = new ArrayList<>();
            Clients.readAll(consumer, topic, record -> records.add(Entry.of(record)));
            records.sort(Comparator.comparingInt(entry -> entry.position().partition()));
            return new TopicContents(
                    records,
                    consumer.beginningOffsets(consumer.assignment()),
                    consumer.endOffsets(consumer.assignment()));
        }
    }

    /// Both sides have the same record at every offset, at both isolation levels. Returns the number of records.
    static int assertMirrored(Node source, Node mirror, String topic) {
        int count = 0;
        for (String isolation : List.of(COMMITTED, UNCOMMITTED)) {
            TopicContents original = read(source, topic, isolation);
            TopicContents copy = read(mirror, topic, isolation);
            assertThat(copy.starts).as("start offsets").isEqualTo(original.starts);
            assertThat(copy.ends).as("end offsets with %s", isolation).isEqualTo(original.ends);
            count = original.records.size();
            for (int i = 0; i < Math.min(count, copy.records.size()); i++) {
                assertThat(copy.records.get(i))
                        .as("%s with %s", topic, isolation)
                        .isEqualTo(original.records.get(i));
            }
            assertThat(copy.records.size()).as("%s with %s", topic, isolation).isEqualTo(count);
        }
        return count;
    }

    /// The sides compact at different times. So offsets that both have must have the same record, and every key must
    /// have the same last record. Returns the number of records at the source.
    static int assertMirroredAndCompacted(Node source, Node mirror, String topic) {
        TopicContents original = null;
        for (String isolation : List.of(UNCOMMITTED, COMMITTED)) {
            original = read(source, topic, isolation);
            TopicContents copy = read(mirror, topic, isolation);
            assertThat(copy.ends).as("end offsets with %s", isolation).isEqualTo(original.ends);
            Map<Position, Entry> atSource = new HashMap<>();
            original.records.forEach(entry -> atSource.put(entry.position(), entry));
            copy.records.forEach(entry -> assertThat(entry).isEqualTo(atSource.getOrDefault(entry.position(), entry)));
            if (isolation.equals(COMMITTED)) assertThat(copy.latest()).as(topic).isEqualTo(original.latest());
        }
        return original == null ? 0 : original.records.size();
    }

    /// The last record of each key that has not been deleted.
    Map<String, Entry> latest() {
        Map<String, Entry> latest = new HashMap<>();
        records.forEach(entry -> latest.put(String.valueOf(entry.key()), entry));
        latest.values().removeIf(entry -> entry.value() == null);
        return latest;
    }

    List<String> values() {
        return records.stream().map(entry -> String.valueOf(entry.value())).toList();
    }

    /// Whether compaction has removed records from a topic without transactions.
    boolean hasGaps() {
        return records.size()
                < ends.values().stream().mapToLong(Long::longValue).sum();
    }
}
