package io.chronik.it.years;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;

/// A tiered topic, whose records leave the disks after a day and the object store after a year.
final class Archive implements Workload {
    static final String TOPIC = "shop-archive";

    private static final Duration LOCAL_RETENTION = Duration.ofDays(1);
    private static final Duration RETENTION = Duration.ofDays(365);

    private final Site site;
    private final Records records;
    private final KafkaProducer<String, String> producer;

    Archive(Site site) {
        this.site = site;
        records = new Records(
                site,
                TOPIC,
                Map.of(
                        "remote.storage.enable", "true",
                        "local.retention.ms", Long.toString(LOCAL_RETENTION.toMillis()),
                        "retention.ms", Long.toString(RETENTION.toMillis())));
        producer = Clients.producer(site, "linger.ms", 0);
    }

    @Override
    public void checkExpired() {
        Duration late = Orders.SEGMENT.plus(SLACK);
        assertThat(site.offset(records.partition(), OffsetSpec.earliestLocal()))
                .as("the first local offset")
                .isGreaterThanOrEqualTo(records.endOlderThan(LOCAL_RETENTION.plus(late)));
        assertThat(site.offset(records.partition(), OffsetSpec.earliest()))
                .as("the log start offset")
                .isGreaterThanOrEqualTo(records.endOlderThan(RETENTION.plus(late)));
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
