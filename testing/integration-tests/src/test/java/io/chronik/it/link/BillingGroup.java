package io.chronik.it.link;

import io.chronik.it.link.TopicContents.Entry;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/// A `read_committed` consumer group that keeps every record that it gets, including duplicates.
final class BillingGroup {
    static final String NAME = "billing";

    private final String topic;
    private final List<Entry> received = new ArrayList<>();

    BillingGroup(String topic) {
        this.topic = topic;
    }

    /// Joins the group, consumes until `isDone`, commits and leaves. It fails after two minutes.
    void consume(Node cluster, BooleanSupplier isDone) {
        long deadlineNs = System.nanoTime() + Duration.ofMinutes(2).toNanos();
        Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
        try (KafkaConsumer<String, String> consumer = Clients.consumer(
                cluster, "group.id", NAME, "isolation.level", TopicContents.COMMITTED, "max.poll.records", 7)) {
            consumer.subscribe(List.of(topic));
            while (!isDone.getAsBoolean()) {
                if (System.nanoTime() > deadlineNs) throw new AssertionError("only " + count() + " records came");
                var records = consumer.poll(Duration.ofMillis(100));
                records.forEach(record -> received.add(Entry.of(record)));
                next.putAll(records.nextOffsets()); // With the leader epochs of this cluster.
            }
            consumer.commitSync(next);
        }
    }

    int count() {
        return received.size();
    }

    /// By partition, and within one in the order of arrival.
    List<Entry> received() {
        return received.stream()
                .sorted(Comparator.comparingInt(entry -> entry.position().partition()))
                .toList();
    }
}
