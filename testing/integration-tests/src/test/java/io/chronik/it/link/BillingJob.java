package io.chronik.it.link;

import static io.chronik.it.link.TopicContents.COMMITTED;
import static io.chronik.it.link.TopicContents.UNCOMMITTED;
import static java.util.Objects.requireNonNull;
import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.load.Pace;
import io.chronik.it.files.OtherClients;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import io.chronik.it.node.Service;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;

/// Runs `clients/streams/WordCount.java` with exactly-once, and sends it payments. It has a repartition topic and a
/// state store. A payment has a word of its own, whose count shows how often it was processed, and the word `all`,
/// whose count needs the state of all earlier payments.
final class BillingJob implements AutoCloseable {
    static final String INPUT = "payments";
    /// Also the name of the job's group.
    static final String OUTPUT = "billing";

    static final String REPARTITION = "billing-words-repartition";
    static final String CHANGELOG = "billing-counts-changelog";
    static final int PARTITIONS = 2;
    private static final String ALL = "all";
    private static final long PAUSE_NS = 50_000_000;

    private final Path directory;
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    /// The words that a forced promotion has left beyond the job's offsets.
    private final Set<String> repeatable = new HashSet<>();

    private final AtomicInteger sent = new AtomicInteger();
    private @Nullable Service process;
    private @Nullable Load load;
    /// The counts at the last check, and by how much `all` exceeded the number of payments.
    private Map<String, Long> checked = Map.of();

    private long surplus;
    private boolean mayRepeat;
    private int starts;

    BillingJob(Path directory) {
        OtherClients.install("streams");
        this.directory = directory;
    }

    /// Starts the job with an empty state directory, and the payments. Returns when it has processed some.
    void start(SecuredCluster cluster) {
        Node shop = cluster.as("shop");
        String name = "billing-" + ++starts;
        List<String> arguments = new ArrayList<>(List.of(
                cluster.bootstrap(),
                INPUT,
                OUTPUT,
                directory.resolve(name).toString(),
                "commit.interval.ms=500",
                "transaction.timeout.ms=30000",
                "repartition.purge.interval.ms=1000"));
        shop.clientSettings().forEach((key, value) -> arguments.add(key + "=" + value));
        process = Service.java(
                        directory.resolve(name + ".log"),
                        OtherClients.classPath("streams"),
                        OtherClients.SCRIPTS.resolve("streams/WordCount.java").toString(),
                        arguments.toArray(String[]::new))
                .start();
        awaitProgress(cluster);
    }

    /// Keeps sending payments, and returns when the job has committed the output of new ones.
    void awaitProgress(SecuredCluster cluster) {
        if (load == null) load = new Load(cluster.as("shop"));
        List<String> words =
                IntStream.range(0, 10).mapToObj(i -> word(sent.get() + 15 + i)).toList();
        await("the job's progress", () -> assertThat(counts(cluster).keySet()).containsAll(words));
    }

    /// Stops the job in an orderly way, and the payments somewhat later, so that some are left to do.
    void stop() {
        requireNonNull(process).stop();
        int wanted = acknowledged.size() + 20;
        await("more payments", () -> assertThat(acknowledged.size()).isGreaterThanOrEqualTo(wanted));
        stopPayments(Deadline.get());
    }

    private void stopPayments(Duration patience) {
        if (load != null) load.stop(patience);
        load = null;
    }

    Set<String> acknowledged() {
        return Set.copyOf(acknowledged);
    }

    /// The word of each payment in the cluster.
    static List<String> payments(Node cluster) {
        return TopicContents.read(cluster, INPUT, COMMITTED).values().stream()
                .map(BillingJob::wordOf)
                .toList();
    }

    /// Notes what the job may process again: all that lies beyond the offsets that the standby has.
    void onForcedPromotion(SecuredCluster cluster) {
        Map<TopicPartition, OffsetAndMetadata> offsets = offsets(cluster);
        assertThat(offsets).as("the job's copied offsets").hasSize(2 * PARTITIONS);
        for (String topic : List.of(INPUT, REPARTITION))
            unprocessed(cluster, topic, offsets).forEach(value -> repeatable.add(wordOf(value)));
        assertThat(payments(cluster)).as("payments that must not be repeated").anyMatch(not(repeatable::contains));
        mayRepeat = true;
    }

    /// Stops the payments, lets the job finish them, and checks its output. The job must be running.
    void assertEveryPaymentHasItsOutput(SecuredCluster cluster, String step) {
        stopPayments(Deadline.get());
        for (String topic : List.of(INPUT, REPARTITION)) {
            awaitNoOpenTransaction(cluster, topic);
            await(
                    "the end of " + topic,
                    () -> assertThat(unprocessed(cluster, topic, offsets(cluster)))
                            .isEmpty());
        }
        awaitNoOpenTransaction(cluster, OUTPUT);

        List<String> payments = payments(cluster);
        Map<String, Long> counts = counts(cluster);
        long total = requireNonNull(counts.remove(ALL));
        assertThat(payments.stream().filter(not(counts::containsKey)))
                .as("payments without an output %s", step)
                .isEmpty();
        counts.forEach((word, count) -> {
            long least = checked.getOrDefault(word, 1L);
            // Once more from the input, and once more from the repartition topic.
            long most = mayRepeat && repeatable.contains(word) ? 3 : least;
            assertThat(count).as("the count of %s %s", word, step).isBetween(least, most);
        });
        assertThat(counts.keySet()).as("earlier outputs %s", step).containsAll(checked.keySet());
        if (mayRepeat) assertThat(total).as("the total %s", step).isGreaterThanOrEqualTo(payments.size() + surplus);
        else assertThat(total).as("the total %s", step).isEqualTo(payments.size() + surplus);

        System.out.printf(
                "drill: %s, %d payments have their output, and %d words were counted again%n",
                step,
                payments.size(),
                counts.values().stream().filter(count -> count > 1).count());
        checked = counts;
        surplus = total - payments.size();
        mayRepeat = false;
    }

    private void awaitNoOpenTransaction(Node cluster, String topic) {
        await(
                "the end of the transactions in " + topic,
                () -> assertThat(TopicContents.read(cluster, topic, COMMITTED).ends())
                        .isEqualTo(
                                TopicContents.read(cluster, topic, UNCOMMITTED).ends()));
    }

    private static List<String> unprocessed(
            Node cluster, String topic, Map<TopicPartition, OffsetAndMetadata> offsets) {
        return TopicContents.read(cluster, topic, COMMITTED).records().stream()
                .filter(entry -> {
                    OffsetAndMetadata next = offsets.get(
                            new TopicPartition(topic, entry.position().partition()));
                    return next == null || entry.position().offset() >= next.offset();
                })
                .map(entry -> String.valueOf(entry.value()))
                .toList();
    }

    static Map<TopicPartition, OffsetAndMetadata> offsets(Node cluster) {
        try (Admin admin = Clients.admin(cluster)) {
            return Clients.get(admin.listConsumerGroupOffsets(OUTPUT).partitionsToOffsetAndMetadata());
        }
    }

    private static Map<String, Long> counts(Node cluster) {
        Map<String, Long> counts = new HashMap<>();
        for (TopicContents.Entry entry :
                TopicContents.read(cluster, OUTPUT, COMMITTED).records())
            counts.put(String.valueOf(entry.key()), Long.valueOf(entry.value()));
        return counts;
    }

    /// Words have only letters.
    private static String word(int number) {
        StringBuilder word = new StringBuilder("p");
        Integer.toString(number).chars().forEach(digit -> word.append((char) (digit - '0' + 'a')));
        return word.toString();
    }

    private static String wordOf(String value) {
        return value.replace(" " + ALL, "");
    }

    private void await(String what, ThrowingRunnable assertion) {
        try {
            ClusterProcess.await(what).pollInterval(Duration.ofMillis(500)).untilAsserted(assertion);
        } catch (ConditionTimeoutException timeout) {
            throw new AssertionError(
                    "the job's log ends with:\n" + requireNonNull(process).tail(), timeout);
        }
    }

    /// Kills the job and the producer of the payments, as the loss of their site does.
    void kill() {
        stopPayments(Duration.ZERO);
        if (process != null) process.kill();
    }

    @Override
    public void close() {
        kill();
    }

    private final class Load {
        private final KafkaProducer<String, String> producer;
        private final Thread thread;

        Load(Node shop) {
            producer = Clients.producer(shop);
            thread = Thread.ofPlatform().name("payments").daemon().start(this::send);
        }

        private void send() {
            try {
                while (!Thread.currentThread().isInterrupted()) {
                    int number = sent.getAndIncrement();
                    String word = word(number);
                    var payment =
                            new ProducerRecord<String, String>(INPUT, number % PARTITIONS, null, word + " " + ALL);
                    var _ = producer.send(payment, (_, failure) -> {
                        if (failure == null) acknowledged.add(word);
                    });
                    Pace.park(PAUSE_NS);
                }
            } catch (InterruptException stopped) {
                // It was waiting for a cluster that is gone.
            }
        }

        void stop(Duration patience) {
            thread.interrupt();
            Awaitility.await("the last payment").until(() -> !thread.isAlive());
            producer.close(patience);
        }
    }
}
