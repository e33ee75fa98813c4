package io.chronik.it.history;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/// A group that reads to the end and commits, each time with a new consumer. librdkafka and tools may commit no epoch.
final class ConsumerGroup {
    private final Row row;
    private final String group;
    private final Set<Long> seen = new HashSet<>();
    private boolean hasOffsets;

    ConsumerGroup(Row row, String group) {
        this.row = row;
        this.group = group;
    }

    String name() {
        return group;
    }

    void resetToStart() {
        row.site().chronik("group reset " + group + " --to start");
        forgetFrom(0);
    }

    void delete() {
        row.site().chronik("group delete " + group);
        forgetFrom(0);
        hasOffsets = false;
    }

    /// The records from this one on must come again.
    void forgetFrom(long serial) {
        seen.removeIf(each -> each >= serial);
    }

    void readWithEpoch() {
        read(true);
    }

    void readWithoutEpoch() {
        read(false);
    }

    private void read(boolean commitsEpoch) {
        List<Long> read = new ArrayList<>();
        try (var consumer = Entry.consumer(row.site().cluster(), "group.id", group, "client.id", group)) {
            consumer.assign(row.partitions());
            Entry.readOn(consumer, record -> read.add(Entry.of(record).serial()));
            if (commitsEpoch) consumer.commitSync();
            else consumer.commitSync(ends());
            row.throttling().note(group, consumer.metrics());
        }
        List<Long> repeated = read.stream().filter(seen::contains).toList();
        seen.addAll(read);
        assertThat(unread()).as("the records that the group has skipped").isEmpty();
        // After a rewind, an offset beyond the end makes a consumer start again.
        if (!row.effect().breaksHistory())
            assertThat(repeated).as("the records that the group has read again").isEmpty();
    }

    /// The lag may count markers and aborted records too, but never hides a record.
    void compareLag() {
        int unread = unread().size();
        seen.addAll(Entry.serials(row.entries()));
        Site.await("the lag").untilAsserted(() -> {
            Map<TopicPartition, OffsetAndMetadata> committed = Clients.get(
                    row.site().admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
            if (!hasOffsets)
                assertThat(committed).as("the offsets of a new group").isEmpty();
            else if (committed.keySet().containsAll(row.partitions()))
                assertThat(lag()).as("the lag").isGreaterThanOrEqualTo(unread);
            else if (!row.effect().breaksHistory())
                assertThat(committed).containsKey(new TopicPartition(row.topic(), 0));
        });
        hasOffsets = true;
        Site.await("no lag").untilAsserted(() -> {
            Clients.get(
                    row.site().admin().alterConsumerGroupOffsets(group, ends()).all());
            assertThat(lag()).as("the lag at the end").isZero();
        });
    }

    private long lag() {
        return row.site()
                .http()
                .get("/v1/groups/" + group)
                .ok()
                .findPath("totalLag")
                .asLong(-1);
    }

    private List<Entry> unread() {
        return row.entries().stream()
                .filter(entry -> !seen.contains(entry.serial()))
                .toList();
    }

    private Map<TopicPartition, OffsetAndMetadata> ends() {
        return row.offsets(OffsetSpec.latest()).entrySet().stream()
                .collect(toMap(Map.Entry::getKey, end -> new OffsetAndMetadata(end.getValue())));
    }
}
