package io.chronik.it.combined;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.load.Pace;
import io.chronik.it.combined.Model.Topic;
import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/// What applications, operators and accidents do to a [Site], and to its [Model].
final class Steps {
    enum Step {
        QUEUE,
        REDRIVE,
        DELETE_RECORDS,
        UNDELETE,
        RECREATE,
        REASSIGN,
        KILL,
        KILL_ALL,
        LOSE_DISK,
        STORE_OUTAGE,
        LINK,
        DRILL,
        DISASTER,
        RECOVER
    }

    private final Site site;
    private final Random random;
    private final Jobs jobs;
    private final Tables tables;
    private Model model = new Model();
    private int count;

    Steps(Site site, Random random) {
        this.site = site;
        this.random = random;
        this.jobs = new Jobs(site, random);
        this.tables = new Tables(site);
    }

    void begin() {
        site.start();
        for (Topic topic : Topic.values()) site.create(topic.id(), Model.PARTITIONS, Tables.configs(topic));
        jobs.create();
    }

    void take(Step step) {
        try (var producer = producer()) {
            transact(producer, false, () -> {});
            transact(producer, true, () -> {});
        }
        if (random.nextBoolean()) jobs.enqueue();
        int node = 1 + random.nextInt(3);
        switch (step) {
            case QUEUE -> jobs.work();
            case REDRIVE -> jobs.redrive();
            case DELETE_RECORDS -> deleteRecordsAndRestore(any(Topic.LEDGER, Topic.TIERED, Topic.COMPACTED));
            case UNDELETE -> inTransaction(() -> undelete(any(Topic.values()).id(), Jobs.NAME));
            case RECREATE -> recreate(any(Topic.TIERED, Topic.COMPACTED));
            case REASSIGN ->
                inTransaction(() -> replaceReplica(any(Topic.values()).partition(0), node));
            case KILL -> inTransaction(site.cluster().node(node)::kill);
            case KILL_ALL ->
                inTransaction(() -> {
                    site.killAll();
                    site.start();
                });
            case LOSE_DISK -> inTransaction(() -> site.loseDisk(node));
            case STORE_OUTAGE -> site.withStoreDown(() -> inTransaction(() -> awaitCopyTime(1)));
            case LINK -> migrate();
            case DRILL -> drill();
            case DISASTER -> disaster();
            case RECOVER -> recover(node);
        }
        site.start();
        model.check(site.cluster(), site.admin());
        jobs.check();
        tables.check(model);
    }

    private Topic any(Topic... topics) {
        return topics[random.nextInt(topics.length)];
    }

    private KafkaProducer<String, String> producer() {
        KafkaProducer<String, String> producer = Clients.producer(
                site.cluster(),
                "transactional.id",
                "writer",
                "transaction.timeout.ms",
                600_000,
                "linger.ms",
                1_000,
                "retry.backoff.ms",
                20,
                "max.block.ms",
                120_000);
        producer.initTransactions();
        return producer;
    }

    private void inTransaction(Runnable meanwhile) {
        try (var producer = producer()) {
            transact(producer, random.nextInt(4) > 0, meanwhile);
        }
    }

    /// Writes a batch to each partition, and moves the group.
    @SuppressWarnings("removal") // The group has no members.
    private void transact(KafkaProducer<String, String> producer, boolean commits, Runnable meanwhile) {
        producer.beginTransaction();
        Map<Model.Entry, Future<RecordMetadata>> sent = new LinkedHashMap<>();
        for (Topic topic : Topic.values()) {
            for (int i = 0; i < 3 * Model.PARTITIONS; i++) {
                var entry =
                        new Model.Entry("key-" + random.nextInt(10), "record-" + count++, System.currentTimeMillis());
                sent.put(
                        entry,
                        producer.send(new ProducerRecord<>(
                                topic.id(), i % Model.PARTITIONS, entry.timestampMs(), entry.key(), entry.value())));
            }
        }
        producer.flush();
        Model next = model.copy();
        sent.forEach((entry, result) -> {
            RecordMetadata at = Clients.get(result);
            TopicPartition partition = new TopicPartition(at.topic(), at.partition());
            assertThat(next.log(partition).put(at.offset(), entry))
                    .as("the record that was at %s", at)
                    .isNull();
            next.offsets.put(partition, new OffsetAndMetadata(at.offset(), entry.value()));
        });
        producer.sendOffsetsToTransaction(next.offsets, new ConsumerGroupMetadata(Model.GROUP));
        meanwhile.run();
        if (commits) {
            producer.commitTransaction();
            model = next;
        } else producer.abortTransaction();
    }

    /// The length of an outage, or of the time until a mistake is noticed.
    private static void awaitCopyTime(int intervals) {
        Pace.park(TimeUnit.MILLISECONDS.toNanos(intervals * Site.BACKUP_INTERVAL_MS));
    }

    /// The new log start is inside a batch.
    private void deleteRecordsAndRestore(Topic topic) {
        model.check(site.cluster(), topic, topic.id());
        site.backUp();
        Model before = model.copy();
        Instant time = Instant.ofEpochMilli(System.currentTimeMillis());
        inTransaction(() -> {});
        TopicPartition partition = topic.partition(random.nextInt(Model.PARTITIONS));
        long offset = before.log(partition).lastKey();
        // DeleteRecords does not wait for a table.
        tables.check(model);
        tables.onDeleted(partition, model.log(partition).headMap(offset));
        Clients.get(site.admin()
                .deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(offset)))
                .all());
        model.log(partition).headMap(offset).clear();
        awaitCopyTime(1);
        restoreCopy(before, topic, " --to-time " + time);
    }

    private void restoreCopy(Model expected, Topic topic, String options) {
        String name = "copy-" + count++;
        site.chronik("topic restore " + topic.id() + " --as " + name + options);
        expected.check(site.cluster(), topic, name);
        site.delete(name);
    }

    private void undelete(String... topics) {
        for (String topic : topics) site.delete(topic);
        for (String topic : topics) site.chronik("topic restore --force " + topic);
    }

    private void recreate(Topic topic) {
        model.check(site.cluster(), site.admin());
        site.backUp();
        Model before = model.copy();
        Instant time = Instant.ofEpochMilli(System.currentTimeMillis());
        site.delete(topic.id());
        model.forget(topic);
        tables.onRewound(topic);
        Map<String, String> configs = new HashMap<>(Tables.configs(topic));
        configs.put("retention.ms", "-1");
        site.create(topic.id(), Model.PARTITIONS, configs);
        inTransaction(() -> {});
        site.backUp();
        restoreCopy(before, topic, " --to-time " + time);
        restoreCopy(before, topic, "");
    }

    /// `node` copies the partition anew.
    private void replaceReplica(TopicPartition partition, int node) {
        reassign(partition, site.cluster().others(node));
        reassign(partition, site.cluster().ids());
    }

    private void reassign(TopicPartition partition, List<Integer> replicas) {
        Clients.get(site.admin()
                .alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(replicas))))
                .all());
        Site.await("the reassignment")
                .until(() -> site.cluster()
                        .inSync(partition.topic(), partition.partition())
                        .equals(replicas));
    }

    private void migrate() {
        try (NodeProcess standby = site.singleNode().start();
                Admin admin = Clients.admin(standby)) {
            String there = " -b " + standby.bootstrap();
            Site.offline("link create old --topics ledger,tiered,compacted,jobs --source "
                    + site.cluster().bootstrap() + there);
            inTransaction(site.cluster().node(1 + random.nextInt(3))::kill);
            site.start();
            assertThat(Site.offline("link promote old --wait 90s" + there)
                            .lines()
                            .skip(1)
                            .takeWhile(line -> !line.isEmpty()))
                    .hasSize(4)
                    .allMatch(line -> line.endsWith(
                            line.startsWith(Jobs.NAME)
                                    ? "progress is not copied: jobs"
                                    : "has all records and group offsets"));
            Model mirrored = model.copy();
            mirrored.forget(Topic.EXPIRING);
            Clients.get(admin.createTopics(List.of(new NewTopic(Topic.EXPIRING.id(), Model.PARTITIONS, (short) 1)))
                    .all());
            mirrored.check(standby, admin);
        }
    }

    private void drill() {
        site.backUp();
        try (NodeProcess drill = site.drillWithTheSameSettings()) {
            CompletableFuture<Boolean> serves = drill.launch();
            Site.await("the end of the drill").until(serves::isDone);
            assertThat(serves.join()).as("a drill has taken over the store").isFalse();
        }
    }

    /// The restored cluster must be as it was after one of the transactions since the last `backup now`.
    private void disaster() {
        model.check(site.cluster(), site.admin());
        site.backUp();
        List<Model> history = new ArrayList<>(List.of(model));
        KafkaProducer<String, String> producer = producer();
        for (long endMs = System.currentTimeMillis() + Site.BACKUP_INTERVAL_MS + random.nextInt(2_000);
                System.currentTimeMillis() < endMs; ) {
            transact(producer, history.size() % 5 > 0, () -> {});
            history.add(model);
        }
        producer.close(Duration.ZERO);
        site.loseAllDisksAndRestore();
        var offsets = Model.offsetsIn(site.admin());
        model = history.stream()
                .filter(state -> state.offsets.equals(offsets))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no transaction has committed " + offsets));
        tables.onRestored(history.getLast(), model);
    }

    /// One partition has no replica on the survivor, and comes from the store.
    private void recover(int survivor) {
        TopicPartition lost = any(Topic.LEDGER, Topic.TIERED, Topic.COMPACTED).partition(1);
        reassign(lost, site.cluster().others(survivor));
        model.check(site.cluster(), site.admin());
        site.backUp();
        site.killAll();
        site.cluster().others(survivor).forEach(site::loseDisk);
        Site.offline("cluster recover --yes --data-dir "
                + site.cluster().node(survivor).dataDir());
        site.cluster().start(List.of(survivor));
        site.start();
        site.chronik("storage claim --force");
        Site.await("the replication factors")
                .untilAsserted(() -> assertThat(site.chronik("cluster health")).doesNotContain("recovered"));
        reassign(lost, site.cluster().ids());
    }
}
