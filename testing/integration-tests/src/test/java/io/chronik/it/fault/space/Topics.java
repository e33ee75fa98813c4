package io.chronik.it.fault.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;

/// A topic of each kind, with idempotent and transactional producers and a group. One mirrors a topic of `source`.
final class Topics implements Workload {
    private static final String GROUP = "billing";
    private static final int KEYS = 5;
    private static final int KEPT_RECORDS = 3;

    private final Site site;
    private final Acknowledged ledger;
    private final Acknowledged compacted;
    private final Acknowledged expiring;
    private final Acknowledged trimmed;
    private final Acknowledged tiered;
    private final Acknowledged payments;
    private final Acknowledged mirror;
    private final KafkaProducer<String, String> producer;
    private final KafkaProducer<String, String> transactional;
    private final KafkaProducer<String, String> sourceProducer;
    private final KafkaConsumer<String, String> reader;
    private long committedOffset;
    private int count;

    Topics(Site site, Node source) {
        this.site = site;
        ledger = create("ledger", Map.of());
        compacted = new Acknowledged(
                site.create(
                        "compacted",
                        Map.of(
                                "cleanup.policy",
                                "compact",
                                "segment.ms",
                                "500",
                                "min.cleanable.dirty.ratio",
                                "0.01",
                                "delete.retention.ms",
                                "1000")),
                true);
        // Retention deletes only a segment without which the log still has this size, so the last record stays.
        expiring = create("expiring", Map.of("retention.bytes", "1", "segment.ms", "500"));
        trimmed = create("trimmed", Map.of("segment.ms", "1000"));
        tiered = create(
                "tiered", Map.of("remote.storage.enable", "true", "local.retention.ms", "500", "segment.ms", "2000"));
        payments = create("payments", Map.of("segment.ms", "2000"));
        mirror = new Acknowledged(new TopicPartition("mirror", 0), false);
        try (Admin admin = Clients.admin(source)) {
            Clients.get(admin.createTopics(
                            List.of(new NewTopic("mirror", 1, (short) 1).configs(Map.of("segment.ms", "1000"))))
                    .all());
        }
        site.chronik("link create old --topics mirror --source " + source.bootstrap());
        site.await("the mirror").until(() -> site.topics().contains("mirror"));
        producer = Site.producer(site.cluster());
        sourceProducer = Site.producer(source);
        transactional = Site.producer(site.cluster(), "transactional.id", "payer", "transaction.timeout.ms", 600_000);
        transactional.initTransactions();
        reader = Site.reader(site.cluster());
    }

    private Acknowledged create(String topic, Map<String, String> configs) {
        return new Acknowledged(site.create(topic, configs), false);
    }

    @Override
    public void round() {
        write();
        check();
    }

    /// Writes to every topic, and waits for the acknowledgements.
    void write() {
        String key = "key-" + count % KEYS;
        String value = "record-" + count++;
        List<Runnable> waits = new ArrayList<>();
        for (Acknowledged topic : List.of(ledger, expiring, trimmed, tiered))
            waits.add(topic.send(producer, key, value));
        waits.add(compacted.send(producer, key, count % 3 == 0 ? null : value));
        waits.add(mirror.send(sourceProducer, key, value));
        transact(key, value, count % 4 != 0);
        waits.forEach(Runnable::run);
        expiring.release(expiring.endOffset() - 1);
        if (count % KEPT_RECORDS == 0) trimmed.deleteBefore(site, trimmed.endOffset() - KEPT_RECORDS);
    }

    @SuppressWarnings("removal") // The group has no members.
    private void transact(String key, String value, boolean commits) {
        transactional.beginTransaction();
        Runnable acknowledgement = payments.send(transactional, key, value);
        transactional.sendOffsetsToTransaction(
                Map.of(ledger.partition(), new OffsetAndMetadata(count)), new ConsumerGroupMetadata(GROUP));
        transactional.flush();
        if (commits) {
            transactional.commitTransaction();
            acknowledgement.run();
            committedOffset = count;
        } else transactional.abortTransaction();
    }

    /// Every acknowledged record and offset is there.
    void check() {
        for (Acknowledged topic : List.of(ledger, compacted, expiring, trimmed, tiered, payments, mirror))
            topic.check(site, reader);
        site.await("the group's offset")
                .untilAsserted(() -> assertThat(Clients.get(site.admin()
                                        .listConsumerGroupOffsets(GROUP)
                                        .partitionsToOffsetAndMetadata())
                                .values())
                        .extracting(OffsetAndMetadata::offset)
                        .containsExactly(committedOffset));
    }

    /// Compaction, retention and uploads reach what has been written by now.
    void awaitCleaning() {
        long expiredOffset = expiring.endOffset();
        long uploadedOffset = tiered.endOffset();
        long compactedOffset = compacted.endOffset();
        site.await("compaction, retention and the uploads").untilAsserted(() -> {
            write();
            assertThat(site.offset(expiring.partition(), OffsetSpec.earliest()))
                    .as("the start of expiring")
                    .isGreaterThanOrEqualTo(expiredOffset);
            assertThat(site.offset(tiered.partition(), OffsetSpec.earliestLocal()))
                    .as("the local start of tiered")
                    .isGreaterThanOrEqualTo(uploadedOffset);
            List<Long> offsets = new ArrayList<>();
            Clients.readAll(reader, compacted.partition().topic(), record -> offsets.add(record.offset()));
            assertThat(offsets).as("the offsets of compacted").allMatch(offset -> offset >= compactedOffset);
        });
    }

    @Override
    public void close() {
        List.of(producer, transactional, sourceProducer).forEach(each -> each.close(Duration.ZERO));
        reader.close(CloseOptions.timeout(Duration.ZERO));
    }
}
