package io.chronik.it.years;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;

/// A topic with the default retention, and an idempotent producer that is idle between the steps.
final class Orders implements Workload {
    static final String TOPIC = "shop-orders";
    static final Duration RETENTION = Duration.ofDays(7);
    /// A segment takes records for this long.
    static final Duration SEGMENT = Duration.ofDays(7);

    private static final Duration PRODUCER_STATE = Duration.ofDays(1);

    private final Site site;
    private final Records records;
    private final KafkaProducer<String, String> producer;

    Orders(Site site) {
        this.site = site;
        records = new Records(site, TOPIC, Map.of());
        producer = Clients.producer(site, "linger.ms", 0);
    }

    @Override
    public void checkExpired() {
        TopicPartition partition = records.partition();
        assertThat(site.offset(partition, OffsetSpec.earliest()))
                .as("the log start offset")
                .isGreaterThanOrEqualTo(
                        records.endOlderThan(RETENTION.plus(SEGMENT).plus(SLACK)));
        assertThat(Clients.get(site.admin()
                                .describeProducers(List.of(partition))
                                .partitionResult(partition))
                        .activeProducers())
                .noneMatch(state ->
                        SharedClock.isOlder(Instant.ofEpochMilli(state.lastTimestamp()), PRODUCER_STATE.plus(SLACK)));
    }

    @Override
    public void work() {
        records.append(producer, 10);
    }

    @Override
    public void checkRecords() {
        records.check(RETENTION);
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        records.close();
    }
}
