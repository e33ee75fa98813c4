package io.chronik.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.load.Pace;
import io.chronik.it.files.OtherClients;
import io.chronik.it.node.Clients;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/// A Java, a transactional Java and a librdkafka producer with default timeouts, which write records larger
/// than a packet to every partition of a topic.
final class RunningWriters implements AutoCloseable {
    private static final long PERIOD_NS = 50_000_000;
    private static final String VALUE = ".".repeat(2_000);

    private record Acks(long lastNs, long longestGapNs) {}

    private final int partitions;
    private final KafkaProducer<String, String> java;
    private final KafkaProducer<String, String> transactional;
    private final Process librdkafka;
    private final Map<String, Acks> byWriter = new ConcurrentHashMap<>();
    private final Queue<String> errors = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Void> sending;
    private volatile boolean running = true;

    RunningWriters(ClusterProcess cluster, String topic, int partitions) throws IOException {
        this.partitions = partitions;
        OtherClients.install("python");
        List<String> command = new ArrayList<>(OtherClients.python("steady.py"));
        command.addAll(List.of(cluster.bootstrap(), topic, Integer.toString(partitions)));
        librdkafka = new ProcessBuilder(command)
                .redirectError(cluster.directory().resolve("librdkafka.log").toFile())
                .start();
        Thread.ofPlatform()
                .daemon()
                .start(() -> librdkafka.inputReader().lines().forEach(line -> {
                    if (line.matches("\\d+")) onAck("librdkafka " + line);
                    else errors.add(line);
                }));
        java = Clients.producer(cluster);
        transactional = Clients.producer(cluster, "transactional.id", topic);
        Thread.ofPlatform().daemon().start(() -> commit(topic));
        sending = CompletableFuture.runAsync(
                () -> send(topic), Thread.ofPlatform().daemon()::start);
    }

    private void send(String topic) {
        while (running) {
            for (int partition = 0; partition < partitions; partition++) {
                var _ = java.send(new ProducerRecord<>(topic, partition, null, VALUE), (sent, error) -> {
                    if (error == null) onAck("Java " + sent.partition());
                    else errors.add(error.toString());
                });
            }
            Pace.park(PERIOD_NS);
        }
    }

    private void commit(String topic) {
        try {
            transactional.initTransactions();
            while (running) {
                transactional.beginTransaction();
                for (int partition = 0; partition < partitions; partition++) {
                    var _ = transactional.send(new ProducerRecord<>(topic, partition, null, VALUE));
                }
                transactional.commitTransaction();
                onAck("transactions on all");
                Pace.park(PERIOD_NS);
            }
        } catch (RuntimeException failure) {
            errors.add(failure.toString());
        }
    }

    private void onAck(String writer) {
        byWriter.merge(
                writer,
                new Acks(System.nanoTime(), 0),
                (before, now) -> new Acks(now.lastNs, Math.max(before.longestGapNs, now.lastNs - before.lastNs)));
    }

    /// Waits until all have an acknowledgement on every partition, at least `seconds` from now.
    void awaitAcksAfter(int seconds) {
        long fromNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        ClusterProcess.await("acknowledgements")
                .atMost(Deadline.after(Duration.ofSeconds(seconds)))
                .untilAsserted(() -> assertThat(byWriter)
                        .hasSize(2 * partitions + 1)
                        .allSatisfy((writer, acks) ->
                                assertThat(acks.lastNs - fromNs).as(writer).isPositive()));
        assertThat(errors).isEmpty();
    }

    /// By client: the longest time without an acknowledgement on some partition.
    Map<String, Long> longestGapsMs() {
        Map<String, Long> gapsMs = new TreeMap<>();
        byWriter.forEach((writer, acks) ->
                gapsMs.merge(writer.substring(0, writer.indexOf(' ')), acks.longestGapNs / 1_000_000, Math::max));
        return gapsMs;
    }

    @Override
    public void close() {
        running = false;
        librdkafka.toHandle().destroyForcibly();
        sending.join();
        java.close(Duration.ZERO);
        transactional.close(Duration.ZERO);
    }
}
