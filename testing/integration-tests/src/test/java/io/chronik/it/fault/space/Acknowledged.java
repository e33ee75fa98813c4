package io.chronik.it.fault.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// The records that one partition has acknowledged, and must have. Not thread-safe.
final class Acknowledged {
    private record Entry(String key, @Nullable String value) {}

    private final TopicPartition partition;
    private final boolean isCompacted;
    private final NavigableMap<Long, Entry> log = new TreeMap<>();
    private long startOffset;

    Acknowledged(TopicPartition partition, boolean isCompacted) {
        this.partition = partition;
        this.isCompacted = isCompacted;
    }

    TopicPartition partition() {
        return partition;
    }

    int count() {
        return log.size();
    }

    long endOffset() {
        return log.isEmpty() ? 0 : log.lastKey() + 1;
    }

    /// Returns the wait for the acknowledgement.
    Runnable send(KafkaProducer<String, String> producer, String key, @Nullable String value) {
        Future<RecordMetadata> result = producer.send(new ProducerRecord<>(partition.topic(), 0, key, value));
        return () -> {
            long offset = Clients.get(result).offset();
            assertThat(offset).as("the next offset of %s", partition).isGreaterThanOrEqualTo(endOffset());
            log.put(offset, new Entry(key, value));
        };
    }

    /// The records below `offset` may go.
    void release(long offset) {
        startOffset = Math.max(startOffset, offset);
    }

    void deleteBefore(Site site, long offset) {
        release(offset);
        site.await("DeleteRecords")
                .untilAsserted(() -> Clients.get(site.admin()
                        .deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(offset)))
                        .all()));
    }

    void check(Site site, KafkaConsumer<String, String> reader) {
        checkCopy(site, reader, partition.topic());
    }

    /// `topic` must have each record once, at its offset, and no other.
    void checkCopy(Site site, KafkaConsumer<String, String> reader, String topic) {
        TopicPartition copy = new TopicPartition(topic, 0);
        NavigableMap<Long, Entry> read = new TreeMap<>();
        reader.assign(List.of(copy));
        reader.seekToBeginning(List.of(copy));
        site.await("the records of " + topic + " up to " + endOffset())
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    for (var record : reader.poll(Duration.ofMillis(20)))
                        read.put(record.offset(), new Entry(record.key(), record.value()));
                    return reader.position(copy) >= endOffset();
                });
        assertThat(without(read, log))
                .as("offsets that %s must not have", topic)
                .isEmpty();
        assertThat(without(required(read), read))
                .as("offsets that %s has lost", topic)
                .isEmpty();
    }

    /// A tombstone may go once the older values of its key have.
    private Map<Long, Entry> required(Map<Long, Entry> read) {
        NavigableMap<Long, Entry> kept = new TreeMap<>(log.tailMap(startOffset));
        if (!isCompacted) return kept;
        Set<String> keys = new HashSet<>();
        kept.reversed().values().removeIf(entry -> !keys.add(entry.key));
        kept.values()
                .removeIf(entry -> entry.value == null
                        && read.values().stream()
                                .noneMatch(other -> other.value != null && other.key.equals(entry.key)));
        return kept;
    }

    private static List<Long> without(Map<Long, Entry> some, Map<Long, Entry> others) {
        return some.keySet().stream()
                .filter(offset -> !Objects.equals(some.get(offset), others.get(offset)))
                .toList();
    }
}
