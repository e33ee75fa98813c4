package io.chronik.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.network.LoopbackNetwork;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Soak;
import io.chronik.it.node.TempDirs;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreOptions;
import io.chronik.objectstore.open.ObjectStores;
import io.chronik.tiers.backup.point.BackupPoints;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Exactly-once jobs move money between accounts in two topics, one of them compacted. Again and again, all disks are
/// destroyed under load, and the jobs go on in a restored cluster. The transaction version alternates, and in every
/// third round a node is killed shortly before.
@Tag("cluster")
@Tag("nightly")
class BankRestoreTest {
    private static final int RESTORES = Soak.length(2, 20);
    private static final int JOBS = 3;

    private final Path directory = TempDirs.create("chronik-it-bank");
    private final String url = "file://" + directory.resolve("store");
    private final Random random = new Random();
    private ClusterProcess cluster = cluster(0);

    private ClusterProcess cluster(int round) {
        return ClusterProcess.of(3, directory.resolve("cluster-" + round), new LoopbackNetwork(), node -> {
            node.set("chronik.storage.url", url)
                    .set("chronik.backup.enable", "true")
                    .set("chronik.backup.interval.ms", "2000")
                    .set("offsets.topic.num.partitions", "3")
                    .set("transaction.state.log.num.partitions", "3")
                    .set("log.retention.check.interval.ms", "500");
            if (round > 0) node.set("chronik.restore.url", url);
        });
    }

    @AfterEach
    void stop() {
        cluster.close();
        TempDirs.delete(directory);
    }

    @Test
    @Timeout(3_600)
    void theTotalIsRightAfterEveryRestoreAndTheJobsGoOnWithoutGapOrDuplicate() {
        cluster.start();
        Clients.get(cluster.admin()
                .createTopics(List.of(
                        new NewTopic("orders", JOBS, (short) 3),
                        new NewTopic("debits", JOBS, (short) 3),
                        new NewTopic("savings", JOBS, (short) 3)
                                .configs(Map.of(
                                        "cleanup.policy",
                                        "compact",
                                        "segment.ms",
                                        "500",
                                        "min.cleanable.dirty.ratio",
                                        "0.01"))))
                .all());
        long transfers = 0;
        for (int round = 1; round <= RESTORES; round++) {
            useTransactionVersion((short) (2 - round % 2));
            long guaranteed = transfers + destroyUnderLoad(round % 3 == 2);
            cluster = cluster(round);
            cluster.start();
            transfers = audit();
            assertThat(transfers).isGreaterThanOrEqualTo(guaranteed);
            System.out.printf("restore %d: %d transfers, all whole%n", round, transfers);
        }
    }

    private void useTransactionVersion(short version) {
        var update = new FeatureUpdate(
                version, version == 1 ? FeatureUpdate.UpgradeType.SAFE_DOWNGRADE : FeatureUpdate.UpgradeType.UPGRADE);
        Clients.get(cluster.admin()
                .updateFeatures(Map.of("transaction.version", update), new UpdateFeaturesOptions())
                .all());
    }

    /// Returns how many transfers were acknowledged before the recovery point.
    private long destroyUnderLoad(boolean failsOver) {
        AtomicLong committed = new AtomicLong();
        Map<String, Long> savings = savings();
        List<TransferJob> jobs = IntStream.range(0, JOBS)
                .mapToObj(index -> new TransferJob(index, savings, committed))
                .toList();
        try (KafkaProducer<String, String> orders = Clients.producer(cluster)) {
            orderUntil(orders, () -> committed.get() >= 50);
            if (failsOver) {
                List.of("savings", "__consumer_offsets").forEach(cluster::awaitInSync);
                cluster.node(cluster.ids().get(random.nextInt(3))).kill();
            }
            long guaranteed = committed.get();
            long sinceMs = System.currentTimeMillis();
            orderUntil(orders, () -> recoveryPointMs() > sinceMs);
            long endMs = System.currentTimeMillis() + random.nextInt(1_000);
            orderUntil(orders, () -> System.currentTimeMillis() > endMs);
            cluster.ids().forEach(id -> cluster.node(id).kill());
            orders.close(Duration.ZERO);
            return guaranteed;
        } finally {
            jobs.forEach(TransferJob::stop);
            cluster.close();
            cluster.ids().forEach(id -> TempDirs.delete(cluster.node(id).dataDir()));
        }
    }

    private void orderUntil(KafkaProducer<String, String> orders, BooleanSupplier isDone) {
        Awaitility.await().pollInterval(Duration.ofMillis(25)).until(() -> {
            for (int index = 0; index < JOBS; index++) {
                var _ = orders.send(
                        new ProducerRecord<>("orders", index, null, String.valueOf(1 + random.nextInt(1_000))));
            }
            return isDone.getAsBoolean();
        });
    }

    private long recoveryPointMs() {
        try (ObjectStore store = ObjectStores.open(url, StoreOptions.DEFAULTS)) {
            BackupPoints points = new BackupPoints(store);
            return points.list().isEmpty() ? -1 : points.recoveryPointMs(points.newest(null));
        }
    }

    /// Each order below its job's offset is debited once, no other is, and the savings have that money.
    private long audit() {
        List<Long> offsets =
                Awaitility.await("the downloaded offsets").ignoreExceptions().until(this::jobOffsets, _ -> true);
        List<String> ordered = read("orders").stream()
                .filter(order -> order.offset() < offsets.get(order.partition()))
                .map(order -> idOf(order) + "=" + order.value())
                .sorted()
                .toList();
        var debits = read("debits");
        assertThat(debits.stream()
                        .map(debit -> debit.key() + "=" + debit.value())
                        .sorted())
                .isEqualTo(ordered);
        assertThat(savings().values().stream().mapToLong(Long::longValue).sum())
                .isEqualTo(debits.stream()
                        .mapToLong(debit -> Long.parseLong(debit.value()))
                        .sum());
        return ordered.size();
    }

    private List<Long> jobOffsets() {
        List<Long> offsets = new ArrayList<>();
        for (int index = 0; index < JOBS; index++) {
            var committed = Clients.get(
                    cluster.admin().listConsumerGroupOffsets("job-" + index).partitionsToOffsetAndMetadata());
            offsets.add(committed.values().stream()
                    .mapToLong(OffsetAndMetadata::offset)
                    .sum());
        }
        return offsets;
    }

    private Map<String, Long> savings() {
        Map<String, Long> balances = new ConcurrentHashMap<>();
        read("savings").forEach(record -> balances.put(record.key(), Long.parseLong(record.value())));
        return balances;
    }

    private List<ConsumerRecord<String, String>> read(String topic) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = Clients.consumer(cluster, "isolation.level", "read_committed")) {
            consumer.assign(IntStream.range(0, JOBS)
                    .mapToObj(index -> new TopicPartition(topic, index))
                    .toList());
            consumer.seekToBeginning(List.of());
            Clients.readOn(consumer, records::add);
        }
        return records;
    }

    private static String idOf(ConsumerRecord<String, String> order) {
        return order.partition() + ":" + order.offset();
    }

    /// Carries out one partition of the orders. It has its own accounts, in the same partitions as the other jobs'.
    private final class TransferJob {
        private final KafkaProducer<String, String> producer;
        private final KafkaConsumer<String, String> consumer;
        private final Thread thread;

        TransferJob(int index, Map<String, Long> savings, AtomicLong committed) {
            producer = Clients.producer(cluster, "transactional.id", "job-" + index);
            consumer = Clients.consumer(
                    cluster, "group.id", "job-" + index, "isolation.level", "read_committed", "max.poll.records", 5);
            producer.initTransactions();
            consumer.assign(List.of(new TopicPartition("orders", index)));
            thread = Thread.ofPlatform().daemon().start(() -> {
                try {
                    while (true) committed.addAndGet(transfer(savings));
                } catch (KafkaException | IllegalStateException destroyed) {
                    // Its transaction stays open, as after a crash.
                }
            });
        }

        private int transfer(Map<String, Long> savings) {
            var orders = consumer.poll(Duration.ofMillis(100));
            if (orders.isEmpty()) return 0;
            producer.beginTransaction();
            for (var order : orders) {
                String account = order.partition() + ":" + order.offset() % 7;
                long balance = savings.merge(account, Long.parseLong(order.value()), Long::sum);
                var _ = producer.send(new ProducerRecord<>("debits", idOf(order), order.value()));
                var _ = producer.send(new ProducerRecord<>("savings", account, String.valueOf(balance)));
            }
            producer.sendOffsetsToTransaction(orders.nextOffsets(), consumer.groupMetadata());
            producer.commitTransaction();
            return orders.count();
        }

        void stop() {
            thread.interrupt();
            Awaitility.await().until(() -> !thread.isAlive());
            producer.close(Duration.ZERO);
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }
}
