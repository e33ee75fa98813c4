package io.chronik.it.years;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/// Deletes a topic in each step. The next one restores it if that is less than a day later, or finds it purged.
final class Trash implements Workload {
    private static final Duration RETENTION = Duration.ofDays(1);

    private final Site site;
    private final Map<TopicPartition, Instant> deleted = new LinkedHashMap<>();
    private int count;

    Trash(Site site) {
        this.site = site;
    }

    @Override
    public void checkExpired() {
        deleted.forEach((partition, time) -> {
            if (!SharedClock.isOlder(time, RETENTION.plus(SLACK))) return;
            assertThat(site.chronik("topic trash")).doesNotContain(partition.topic());
            assertThat(site.filesWith(partition, partition.topic())).isEmpty();
        });
        if (site.running().equals(site.cluster().ids()))
            deleted.values().removeIf(time -> SharedClock.isOlder(time, RETENTION.plus(SLACK)));
    }

    @Override
    public void work() {
        for (var entry : List.copyOf(deleted.entrySet()))
            if (!SharedClock.isOlder(entry.getValue(), RETENTION.minus(SLACK))) restoreAndDelete(entry.getKey());
        TopicPartition partition = site.create("shop-" + count++ + "-draft", Map.of("retention.ms", "-1"));
        try (var producer = Clients.producer(site)) {
            Clients.get(producer.send(new ProducerRecord<>(partition.topic(), partition.topic())));
        }
        delete(partition);
    }

    private void restoreAndDelete(TopicPartition partition) {
        site.chronik("topic restore " + partition.topic());
        try (var consumer = Records.reader(site)) {
            consumer.assign(List.of(partition));
            assertThat(Clients.poll(consumer, 1)).map(ConsumerRecord::value).containsExactly(partition.topic());
        }
        // Under its own name it would be restored in every step that follows soon.
        Clients.get(site.admin().deleteTopics(List.of(partition.topic())).all());
        deleted.remove(partition);
    }

    private void delete(TopicPartition partition) {
        Clients.get(site.admin().deleteTopics(List.of(partition.topic())).all());
        deleted.put(partition, Instant.now());
    }
}
