package io.chronik.it.combined;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/// What `read_committed` consumers and one consumer group must see.
final class Model {
    static final int PARTITIONS = 2;
    static final String GROUP = "billing";
    static final long SHORT_RETENTION_MS = 3_000;

    enum Topic {
        /// Keeps everything, by the default of the first nodes.
        LEDGER,
        TIERED,
        COMPACTED,
        EXPIRING;

        String id() {
            return name().toLowerCase(Locale.ROOT);
        }

        TopicPartition partition(int index) {
            return new TopicPartition(id(), index);
        }

        Map<String, String> configs() {
            return switch (this) {
                case LEDGER -> Map.of("segment.ms", "2000");
                case TIERED -> Map.of("remote.storage.enable", "true", "local.retention.ms", "500");
                case COMPACTED ->
                    Map.of(
                            "cleanup.policy",
                            "compact,delete",
                            "segment.ms",
                            "500",
                            "min.cleanable.dirty.ratio",
                            "0.01");
                case EXPIRING ->
                    Map.of(
                            "cleanup.policy",
                            "compact,delete",
                            "retention.ms",
                            Long.toString(SHORT_RETENTION_MS),
                            "segment.ms",
                            "500");
            };
        }
    }

    record Entry(String key, String value, long timestampMs) {}

    private final Map<TopicPartition, NavigableMap<Long, Entry>> logs = new HashMap<>();
    final Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();

    NavigableMap<Long, Entry> log(TopicPartition partition) {
        return logs.computeIfAbsent(partition, _ -> new TreeMap<>());
    }

    Model copy() {
        Model copy = new Model();
        logs.forEach((partition, log) -> copy.log(partition).putAll(log));
        copy.offsets.putAll(offsets);
        return copy;
    }

    void forget(Topic topic) {
        logs.keySet().removeIf(partition -> partition.topic().equals(topic.id()));
        offsets.keySet().removeIf(partition -> partition.topic().equals(topic.id()));
    }

    static Map<TopicPartition, OffsetAndMetadata> offsetsIn(Admin admin) {
        return Site.await("the offsets")
                .until(
                        () -> Clients.get(admin.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata()),
                        _ -> true);
    }

    void check(Node cluster, Admin admin) {
        for (Topic topic : Topic.values()) check(cluster, topic, topic.id());
        Site.await("the group's offsets")
                .untilAsserted(() -> assertThat(offsetsIn(admin)).isEqualTo(offsets));
        ConfigResource ledger = new ConfigResource(ConfigResource.Type.TOPIC, Topic.LEDGER.id());
        assertThat(Clients.get(admin.describeConfigs(List.of(ledger)).all()).values())
                .as("the ledger's retention.ms")
                .extracting(config -> config.get("retention.ms").value())
                .containsExactly("-1");
    }

    /// The topic `name` must have the records of `topic`. It waits only for transaction markers.
    void check(Node cluster, Topic topic, String name) {
        Model seen = new Model();
        try (KafkaConsumer<String, String> consumer = Clients.consumer(
                cluster,
                "isolation.level",
                "read_committed",
                "fetch.max.wait.ms",
                20,
                "allow.auto.create.topics",
                false)) {
            List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                    .mapToObj(index -> new TopicPartition(name, index))
                    .toList();
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = new HashMap<>(consumer.endOffsets(partitions));
            ends.replaceAll((partition, end) -> {
                var log = log(topic.partition(partition.partition()));
                return log.isEmpty() ? end : Math.max(end, log.lastKey() + 1);
            });
            Site.await("the records of " + name + " up to " + ends).until(() -> {
                for (var record : consumer.poll(Duration.ofMillis(50)))
                    seen.log(topic.partition(record.partition()))
                            .put(record.offset(), new Entry(record.key(), record.value(), record.timestamp()));
                return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
            });
        }
        for (int index = 0; index < PARTITIONS; index++) {
            var expected = log(topic.partition(index));
            var actual = seen.log(topic.partition(index));
            assertThat(without(actual, expected))
                    .as("records that %s-%d must not have", name, index)
                    .isEmpty();
            assertThat(without(required(topic, expected, System.currentTimeMillis()), actual))
                    .as("records that %s-%d has lost", name, index)
                    .isEmpty();
        }
    }

    private static Map<Long, Entry> required(Topic topic, NavigableMap<Long, Entry> log, long nowMs) {
        NavigableMap<Long, Entry> kept = new TreeMap<>(log);
        Set<String> keys = new HashSet<>();
        if (topic == Topic.COMPACTED || topic == Topic.EXPIRING)
            kept.reversed().values().removeIf(entry -> !keys.add(entry.key));
        if (topic == Topic.EXPIRING) kept.values().removeIf(entry -> entry.timestampMs < nowMs - SHORT_RETENTION_MS);
        return kept;
    }

    private static List<?> without(Map<Long, Entry> some, Map<Long, Entry> others) {
        return some.entrySet().stream()
                .filter(entry -> !others.entrySet().contains(entry))
                .limit(10)
                .toList();
    }
}
