package io.chronik.it.years;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;

/// A consumer that stays subscribed, and reads and commits new records in each step. Its membership ends in between.
final class Group implements Workload {
    static final Duration OFFSETS_RETENTION = Duration.ofDays(7);

    private final Site site;
    private final String name;
    private final Records records;
    private final KafkaProducer<String, String> producer;
    private final KafkaConsumer<String, String> consumer;
    private long committedOffset;
    private Instant committed = Instant.now();

    /// @param protocol its `group.protocol`
    Group(Site site, String protocol) {
        this.site = site;
        name = "shop-" + protocol;
        records = new Records(site, name, Map.of("retention.ms", "-1"));
        producer = Clients.producer(site, "linger.ms", 0);
        consumer = Clients.consumer(site, "group.id", name, "group.protocol", protocol);
        consumer.subscribe(List.of(name));
    }

    static Map<TopicPartition, OffsetAndMetadata> offsets(Site site, String group) {
        return Clients.get(site.admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
    }

    @Override
    public void work() {
        List<Records.Entry> written = records.append(producer, 5);
        long endOffset = written.getLast().offset() + 1;
        Set<Records.Entry> read = new HashSet<>();
        Site.await("the commit of " + name).ignoreNoExceptions().until(() -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(Records.Entry.of(record)));
            return read.containsAll(written) && commit(endOffset);
        });
        assertThat(records.all()).containsAll(read);
        if (!SharedClock.isOlder(committed, OFFSETS_RETENTION))
            assertThat(read)
                    .as("records that %s has committed", name)
                    .noneMatch(entry -> entry.offset() < committedOffset);
        committedOffset = endOffset;
        committed = Instant.now();
    }

    /// Returns false if the consumer has to join again first.
    private boolean commit(long offset) {
        try {
            consumer.commitSync(Map.of(records.partition(), new OffsetAndMetadata(offset)));
            return true;
        } catch (CommitFailedException | RebalanceInProgressException rejoining) {
            return false;
        }
    }

    @Override
    public void check() {
        assertThat(offsets(site, name).values()).map(OffsetAndMetadata::offset).containsExactly(committedOffset);
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        consumer.close();
        records.close();
    }
}
