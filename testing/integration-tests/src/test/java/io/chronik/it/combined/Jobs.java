package io.chronik.it.combined;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/// A queue with delays, order per key and dead letters, and its model. Its topics want to delete everything, so
/// only holds keep their records.
final class Jobs {
    static final String NAME = "jobs";
    private static final String LETTERS = "dlq.jobs";
    private static final long HOUR_MS = 3_600_000;
    private static final int KEYS = 3;

    private record Job(String key, String value, long dueMs, boolean fails) {}

    private final Site site;
    private final Random random;

    /// In the order in which the jobs of each key must come.
    private final List<Job> waiting = new ArrayList<>();

    private final List<Job> failed = new ArrayList<>();
    private final Set<String> letters = new HashSet<>();
    private int count;

    Jobs(Site site, Random random) {
        this.site = site;
        this.random = random;
    }

    void create() {
        site.create(
                NAME,
                1,
                random.nextBoolean()
                        ? Map.of("retention.ms", "-1")
                        : Map.of("retention.ms", "-1", "remote.storage.enable", "true", "local.retention.ms", "500"));
        site.create(
                LETTERS,
                1,
                Map.of("errors.deadletterqueue.group.enable", "true", "retention.ms", Long.toString(12 * HOUR_MS)));
        site.configure(
                ConfigResource.Type.GROUP,
                NAME,
                Map.of(
                        "share.auto.offset.reset",
                        "earliest",
                        "chronik.share.delay.enable",
                        "true",
                        "chronik.share.key.order.enable",
                        "true",
                        "errors.deadletterqueue.topic.name",
                        LETTERS));
        send(List.of(new Job("reminder", "tomorrow", System.currentTimeMillis() + 24 * HOUR_MS, false)));
        work();
        site.configure(ConfigResource.Type.TOPIC, NAME, Map.of("retention.bytes", "1", "segment.ms", "500"));
    }

    void enqueue() {
        List<Job> jobs = new ArrayList<>();
        for (int i = 0; i < 2 * KEYS; i++)
            jobs.add(new Job(
                    "key-" + random.nextInt(KEYS),
                    "job-" + count++,
                    System.currentTimeMillis() + random.nextInt(-3_000, 2_000),
                    i == 0 || random.nextBoolean()));
        send(jobs);
        waiting.addAll(jobs);
    }

    /// The timestamps are older than the retention of their dead letters.
    private void send(List<Job> jobs) {
        try (KafkaProducer<String, String> producer = Clients.producer(site.cluster())) {
            for (Job job : jobs) {
                var record =
                        new ProducerRecord<>(NAME, 0, System.currentTimeMillis() - 13 * HOUR_MS, job.key, job.value);
                record.headers().add("chronik.due", Long.toString(job.dueMs).getBytes(StandardCharsets.UTF_8));
                Clients.get(producer.send(record));
            }
        }
    }

    /// Adds jobs, and finishes all but the reminder.
    void work() {
        enqueue();
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                site.cluster().bootstrap(),
                "group.id",
                NAME,
                "share.acknowledgement.mode",
                "explicit",
                "fetch.max.wait.ms",
                50);
        try (var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of(NAME));
            Site.await("the jobs " + waiting).until(() -> {
                poll(worker);
                return waiting.isEmpty();
            });
        }
        check();
    }

    /// A job whose acknowledgement is not confirmed may or may not come again, so that ends the test.
    private void poll(KafkaShareConsumer<String, String> worker) {
        for (var record : worker.poll(Duration.ofMillis(100))) {
            Optional<Job> next =
                    waiting.stream().filter(job -> job.key.equals(record.key())).findFirst();
            assertThat(next.map(Job::value))
                    .as("the next job of %s", record.key())
                    .contains(record.value());
            Job job = next.orElseThrow();
            assertThat(System.currentTimeMillis()).as("the delivery of %s", job).isGreaterThanOrEqualTo(job.dueMs);
            worker.acknowledge(record, job.fails ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT);
            waiting.remove(job);
            if (job.fails) {
                failed.add(new Job(job.key, job.value, job.dueMs, false));
                letters.add(job.value);
            }
        }
        assertThat(worker.commitSync().values()).allMatch(Optional::isEmpty);
    }

    /// The failed jobs come again, before any that are produced later.
    void redrive() {
        work();
        site.chronik("queue redrive " + NAME);
        waiting.addAll(failed);
        failed.clear();
    }

    void check() {
        assertThat(values(NAME)).as("the records of the queue").contains("tomorrow");
        Site.await("the dead letters")
                .untilAsserted(() -> assertThat(values(LETTERS)).isEqualTo(letters));
    }

    private Set<String> values(String topic) {
        Set<String> values = new HashSet<>();
        try (KafkaConsumer<String, String> consumer = Clients.consumer(site.cluster(), "fetch.max.wait.ms", 20)) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            Clients.readOn(consumer, record -> values.add(record.value()));
        }
        return values;
    }
}
