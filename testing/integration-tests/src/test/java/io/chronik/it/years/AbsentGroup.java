package io.chronik.it.years;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/// A group that stays away until its offsets have expired, and then starts at its `auto.offset.reset`.
final class AbsentGroup implements Workload {
    private static final String NAME = "shop-inventory";

    private final Site site;
    private final Records records;
    private Instant left = Instant.EPOCH;
    private boolean hasExpired;

    AbsentGroup(Site site) {
        this.site = site;
        records = new Records(site, NAME, Map.of("retention.ms", "-1"));
        try (var producer = Clients.producer(site)) {
            records.append(producer, 3);
        }
    }

    @Override
    public void checkExpired() {
        hasExpired = SharedClock.isOlder(left, Group.OFFSETS_RETENTION.plus(SLACK));
        if (hasExpired) assertThat(Group.offsets(site, NAME)).isEmpty();
    }

    @Override
    public void work() {
        if (!hasExpired) return;
        try (var consumer = Clients.consumer(site, "group.id", NAME, "fetch.max.wait.ms", 10)) {
            consumer.subscribe(List.of(NAME));
            assertThat(Clients.poll(consumer, records.all().size()))
                    .map(Records.Entry::of)
                    .isEqualTo(records.all());
            consumer.commitSync();
        }
        left = Instant.now();
    }

    @Override
    public void check() {
        if (SharedClock.isOlder(left, Group.OFFSETS_RETENTION.minus(SLACK))) return;
        assertThat(Group.offsets(site, NAME).values())
                .map(OffsetAndMetadata::offset)
                .containsExactly((long) records.all().size());
    }

    @Override
    public void close() {
        records.close();
    }
}
