package io.chronik.it.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/// A committed record.
///
/// @param serial unique in its row. It is in a header, and is the value's only number.
record Entry(int partition, long offset, String key, long serial, boolean isTombstone, boolean isDelayed) {
    static final String SERIAL = "serial";
    static final String DUE = "chronik.due";

    static Entry of(ConsumerRecord<byte[], byte[]> record) {
        return new Entry(
                record.partition(),
                record.offset(),
                new String(record.key(), UTF_8),
                Long.parseLong(new String(record.headers().lastHeader(SERIAL).value(), UTF_8)),
                record.value() == null,
                record.headers().lastHeader(DUE) != null);
    }

    /// What a `read_committed` consumer gets, from the start to the end.
    static List<Entry> scan(Node cluster, String topic) {
        List<Entry> entries = new ArrayList<>();
        try (var consumer = consumer(cluster)) {
            List<TopicPartition> partitions = Site.await("the partitions of " + topic)
                    .until(() -> consumer.partitionsFor(topic), found -> !found.isEmpty())
                    .stream()
                    .map(info -> new TopicPartition(topic, info.partition()))
                    .toList();
            consumer.assign(partitions);
            readOn(consumer, record -> entries.add(of(record)));
        }
        entries.sort(Comparator.comparingInt(Entry::partition).thenComparingLong(Entry::offset));
        return entries;
    }

    static KafkaConsumer<byte[], byte[]> consumer(Node cluster, Object... settings) {
        Stream<Object> common = Stream.of(
                "isolation.level",
                "read_committed",
                "fetch.max.wait.ms",
                50,
                "enable.metrics.push",
                false,
                "metric.reporters",
                "");
        return Clients.byteConsumer(
                cluster, Stream.concat(common, Stream.of(settings)).toArray());
    }

    /// Polls at least once, because only a fetch shows that a position is out of range.
    static void readOn(KafkaConsumer<byte[], byte[]> consumer, Consumer<ConsumerRecord<byte[], byte[]>> reader) {
        Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
        Site.await("the end offsets " + ends).pollInterval(Duration.ofMillis(1)).until(() -> {
            consumer.poll(Duration.ofMillis(100)).forEach(reader);
            return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) == end.getValue());
        });
    }

    /// The bytes of that header in a segment, where a value's length is a zigzag varint.
    static String storedHeader(long serial) {
        return SERIAL + (char) (2 * Long.toString(serial).length()) + serial;
    }

    static List<Long> serials(Collection<Entry> entries) {
        return entries.stream().map(Entry::serial).toList();
    }

    /// The last record of each key in each partition, unless that is a tombstone.
    static List<Entry> latest(List<Entry> entries) {
        Map<String, Entry> byKey = new LinkedHashMap<>();
        entries.forEach(entry -> byKey.put(entry.partition + ":" + entry.key, entry));
        return byKey.values().stream().filter(entry -> !entry.isTombstone).toList();
    }

    /// As a row of a table: the partition, the offset, the key and the number.
    String line() {
        return isTombstone ? lineWithoutValue() : partition + " " + offset + " " + key + " " + serial;
    }

    String lineWithoutValue() {
        return partition + " " + offset + " " + key + " null";
    }

    static List<String> lines(JsonNode rows) {
        return rows.valueStream()
                .map(row -> row.valueStream().map(JsonNode::asText).collect(Collectors.joining(" ")))
                .toList();
    }

    @Override
    public String toString() {
        return line();
    }
}
