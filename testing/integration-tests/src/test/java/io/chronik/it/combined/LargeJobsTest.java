package io.chronik.it.combined;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.TempDirs;
import io.chronik.it.registry.RegistryHttp;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/// One job of 1 MB in each of 1,000 partitions, on nodes with the Helm chart's heap. Whatever keeps a record for each
/// partition needs twice that heap.
@Tag("nightly")
@Isolated("it keeps two cores busy")
class LargeJobsTest {
    private static final int JOBS = 1_000;
    private static final String TEXT = "resize the picture and send it back to the customer ".repeat(19_230);
    private static final int WORKERS = 4;
    private static final Duration DELAY = Duration.ofSeconds(30);
    private static final Duration WORK = Duration.ofMillis(100);
    private static final String DUE = "chronik.due";

    private final Path directory = TempDirs.create("chronik-it-large-jobs");
    private final String store = "file://" + directory.resolve("store");
    private final NodeProcess node = node("primary")
            .set("chronik.storage.url", store)
            .set("chronik.backup.enable", "true")
            .set("chronik.storage.upload.interval.ms", "5000")
            .set("remote.log.manager.task.interval.ms", "2000");
    private final NodeProcess standby = node("standby");

    @AfterEach
    void stop() {
        node.close();
        standby.close();
        TempDirs.delete(directory);
    }

    @Test
    void everyJobIsDelayedRetriedRejectedAndRedrivenWhileItsTopicIsMirroredTieredBackedUpAndIndexed() {
        // Given
        node.start();
        standby.start();
        run(node, "topic create dlq.jobs -p 8 -c errors.deadletterqueue.group.enable=true");
        run(node, "topic create jobs -p " + JOBS + " -c remote.storage.enable=true -c local.retention.ms=1");
        run(node, "topic alter jobs -c chronik.search.enable=true");
        run(node, "group config workers -c share.auto.offset.reset=earliest -c chronik.share.delay.enable=true");
        run(node, "group config workers -c chronik.share.retry.backoff.ms=2000");
        run(node, "group config workers -c errors.deadletterqueue.topic.name=dlq.jobs");
        run(standby, "link create primary --topics jobs --source " + node.bootstrap());

        // When
        produce();
        awaitAll("tiering", () -> sum(node, "jobs", JOBS, OffsetSpec.earliestLocal()));
        Set<Integer> retried = ConcurrentHashMap.newKeySet();
        workUntilAll(
                AcknowledgeType.REJECT, job -> retried.add(job) ? AcknowledgeType.RELEASE : AcknowledgeType.REJECT);
        awaitAll("the dead letters", () -> sum(node, "dlq.jobs", 8, OffsetSpec.latest()));
        assertThat(run(node, "queue redrive workers")).containsPattern("(?m)^REDRIVEN +1,?000$");
        workUntilAll(AcknowledgeType.ACCEPT, _ -> {
            LockSupport.parkNanos(WORK.toNanos());
            return AcknowledgeType.ACCEPT;
        });

        // Then
        await("an empty queue")
                .untilAsserted(
                        () -> assertThat(run(node, "group describe workers")).containsPattern("(?m)^TOTAL-LAG +0$"));
        awaitAll("the index", this::indexedCount);
        awaitAll("the mirror", () -> sum(standby, "jobs", JOBS, OffsetSpec.latest()));
        run(standby, "link verify primary");
        run(node, "backup now");
        Cli.run("backup", "verify", "--url", store).expectSuccess();
    }

    private void produce() {
        try (var producer = Clients.producer(node, "linger.ms", 0)) {
            List<Future<?>> sent = new ArrayList<>();
            for (int job = 0; job < JOBS; job++) {
                var record = new ProducerRecord<>("jobs", job, "key-" + job, valueOf(job));
                long dueMs = System.currentTimeMillis() + DELAY.toMillis();
                record.headers().add(DUE, Long.toString(dueMs).getBytes(UTF_8));
                sent.add(producer.send(record));
            }
            sent.forEach(Clients::get);
        }
    }

    private static String valueOf(int job) {
        return "{\"job\": " + job + ", \"text\": \"" + TEXT + "\"}";
    }

    /// Returns when every job has a confirmed acknowledgement of the type `last`.
    private void workUntilAll(AcknowledgeType last, Function<Integer, AcknowledgeType> work) {
        Set<Integer> finished = ConcurrentHashMap.newKeySet();
        AtomicBoolean isOver = new AtomicBoolean();
        Runnable worker = () -> {
            try (var consumer = consumer()) {
                consumer.subscribe(List.of("jobs"));
                while (!isOver.get()) {
                    List<Integer> ended = new ArrayList<>();
                    for (var record : consumer.poll(Duration.ofMillis(500))) {
                        check(record, finished);
                        AcknowledgeType type = work.apply(record.partition());
                        consumer.acknowledge(record, type);
                        if (type == last) ended.add(record.partition());
                    }
                    assertThat(consumer.commitSync().values()).as("the errors").allMatch(Optional::isEmpty);
                    finished.addAll(ended);
                }
            }
        };
        List<CompletableFuture<Void>> workers = Stream.generate(
                        () -> CompletableFuture.runAsync(worker, Thread.ofPlatform()::start))
                .limit(WORKERS)
                .toList();
        try {
            awaitAll("the jobs", () -> workers.stream().anyMatch(Future::isDone) ? JOBS : (long) finished.size());
        } finally {
            isOver.set(true);
        }
        workers.forEach(CompletableFuture::join);
    }

    private static void check(ConsumerRecord<String, String> record, Set<Integer> finished) {
        int job = record.partition();
        long dueMs = Long.parseLong(new String(record.headers().lastHeader(DUE).value(), UTF_8));
        assertThat(System.currentTimeMillis()).as("the time of job %d", job).isGreaterThanOrEqualTo(dueMs);
        assertThat(record.value().equals(valueOf(job)))
                .as("job %d is whole", job)
                .isTrue();
        assertThat(finished.contains(job)).as("job %d was finished", job).isFalse();
    }

    private KafkaShareConsumer<String, String> consumer() {
        return new KafkaShareConsumer<>(
                Map.of(
                        "bootstrap.servers", node.bootstrap(),
                        "group.id", "workers",
                        "share.acknowledgement.mode", "explicit"),
                new StringDeserializer(),
                new StringDeserializer());
    }

    private static long sum(NodeProcess node, String topic, int partitions, OffsetSpec which) {
        Map<TopicPartition, OffsetSpec> all = IntStream.range(0, partitions)
                .boxed()
                .collect(toMap(index -> new TopicPartition(topic, index), _ -> which));
        try (Admin admin = Clients.admin(node)) {
            return Clients.get(admin.listOffsets(all).all()).values().stream()
                    .mapToLong(info -> info.offset())
                    .sum();
        }
    }

    private long indexedCount() {
        return RegistryHttp.at(node.httpAddress())
                .with("Content-Type", "application/json")
                .send("POST", "/jobs/_search", "{\"size\": 0}")
                .json()
                .at("/hits/total/value")
                .asLong();
    }

    /// Each tenth of the jobs has the usual deadline.
    private void awaitAll(String what, Callable<Long> count) {
        for (long step = JOBS / 10; step <= JOBS; step += JOBS / 10) {
            long wanted = step;
            assertThat(await(what).until(count, found -> found >= wanted))
                    .as(what)
                    .isLessThanOrEqualTo(JOBS);
        }
    }

    private ConditionFactory await(String what) {
        return ClusterProcess.await(what)
                .pollInterval(Duration.ofSeconds(1))
                .failFast(() -> Stream.of(node, standby)
                        .forEach(each ->
                                assertThat(each.isAlive()).as(each::tail).isTrue()));
    }

    private static String run(NodeProcess node, String line) {
        return Cli.run(node, line.split(" ")).expectSuccess().out();
    }

    /// It exits when its heap is exhausted.
    private NodeProcess node(String name) {
        return Nodes.quick(NodeProcess.in(directory.resolve(name)))
                .jvm("-Xmx512m")
                .set("log.retention.check.interval.ms", "2000");
    }
}
