package io.chronik.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Pages;
import io.chronik.it.node.Soak;
import io.chronik.it.wire.RawKafka;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Logs that are written late and with direct I/O survive kill -9, and simulated power loss on real file systems.
/// So does every record that a consumer at their end has seen.
/// `-Dit.seed=N` sets the seed.
@Tag("fault")
@Tag("safety")
class PowerCutTest {
    private static final int CUTS = Soak.length(6, 30);
    /// Each process has the next one. The third is killed, and the others lose their power.
    private static final List<String> ROUTES =
            List.of("adaptive", "journal", "adaptive", "overlapped", "segments", "syncfs");

    private static final long SEED = Long.getLong("it.seed", System.nanoTime());
    private static final int PARTITIONS = 2;
    private static final int MAX_RECORD_BYTES = 100_000;

    private final SplittableRandom random = new SplittableRandom(SEED);

    /// The number that each record is made of.
    private final Map<Place, Long> acknowledged = new ConcurrentHashMap<>();

    /// The hash of each record that the consumer has seen.
    private final Map<Place, Integer> consumed = new ConcurrentHashMap<>();

    /// Of the node's log, those of processes that have ended: a disk without power refuses direct writes too.
    private int linesBefore;

    private record Place(int partition, long offset) {}

    @ParameterizedTest
    @ValueSource(strings = {"ext4", "xfs"})
    void whatBusyLogsHaveAcknowledgedIsThere(String kind, @TempDir Path directory) throws Exception {
        OwnDisk disk = OwnDisk.mount(directory, kind, 2048 + 100 * CUTS);
        assumeTrue(disk.isMounted(), "needs root and " + kind);
        try (disk;
                NodeProcess node = Nodes.quick(NodeProcess.in(directory.resolve("node")))) {
            // Given
            Path data = Files.createDirectory(disk.root().resolve("data"));
            Files.createDirectories(node.directory());
            Files.createSymbolicLink(node.dataDir(), data);
            node.start();
            assumeTrue(node.isChronik());
            String topic;
            try (RawKafka kafka = new RawKafka(node.port())) {
                topic = kafka.createTopic("busy", PARTITIONS, Map.of("segment.bytes", "33554432"))
                        .name();
            }

            // When: unless the route is fixed, large commits go to the files, small ones to the commit journal.
            List<String> ends = new ArrayList<>();
            for (int cut = 0; cut < CUTS; cut++) {
                boolean ofPower = cut % ROUTES.size() != 2;
                String route = ROUTES.get(cut % ROUTES.size());
                endUnderLoad(node, topic, route, cut % 2 == 0 ? 32 : 2, () -> {
                    if (ofPower) disk.cutPower();
                    node.kill();
                });
                ends.add(route + (ofPower ? " cut at " : " killed at ") + lastAcknowledged());
                if (ofPower) disk.mountAgain();
                node.set("chronik.commit.route", ROUTES.get((cut + 1) % ROUTES.size()));
                node.start();
            }

            // Then
            System.out.println("power cuts: " + kind + ", seed " + SEED + ", " + acknowledged.size() + " acknowledged");
            try (var consumer = Clients.byteConsumer(node)) {
                Clients.readAll(consumer, topic, record -> {
                    Place place = new Place(record.partition(), record.offset());
                    Long number = acknowledged.get(place);
                    if (number != null && Arrays.equals(record.value(), value(number))) acknowledged.remove(place);
                    consumed.remove(place, Arrays.hashCode(record.value()));
                });
            }
            assertThat(acknowledged.keySet())
                    .as("lost or changed, seed %d, %s", SEED, ends)
                    .isEmpty();
            assertThat(consumed.keySet())
                    .as("consumed, then lost or changed, seed %d, %s", SEED, ends)
                    .isEmpty();
        }
    }

    private Map<Integer, Long> lastAcknowledged() {
        return acknowledged.keySet().stream().collect(Collectors.toMap(Place::partition, Place::offset, Math::max));
    }

    private void endUnderLoad(NodeProcess node, String topic, String route, int inFlight, Runnable end)
            throws InterruptedException {
        int enough = acknowledged.size() + (route.equals("adaptive") ? 700 : 300) + random.nextInt(300);
        int consumedBefore = consumed.size();
        long first = random.nextLong();
        KafkaConsumer<byte[], byte[]> consumer = Clients.byteConsumer(node);
        Thread reader = Thread.ofPlatform().start(() -> consume(consumer, topic));
        KafkaProducer<byte[], byte[]> producer =
                Clients.byteProducer(node, "acks", "all", "linger.ms", 0, "batch.size", 500_000);
        Thread sender = Thread.ofPlatform().start(() -> send(producer, topic, first, new Semaphore(inFlight)));
        try {
            Awaitility.await("records that are written directly")
                    .pollInterval(Duration.ofMillis(10))
                    .ignoreExceptions() // Small files come and go.
                    .until(() -> acknowledged.size() >= enough
                            && consumed.size() > consumedBefore
                            && hasRoomAhead(node)
                            && hasTails(node)
                            && (route.equals("adaptive") || mostlyTakes(node, route)));
            assertThat(node.logLines().stream().skip(linesBefore))
                    .noneMatch(line -> line.contains("direct I/O") || line.contains("not kept in memory"));
            end.run();
            linesBefore = node.logLines().size();
        } finally {
            sender.interrupt();
            sender.join();
            producer.close(Duration.ZERO);
            consumer.wakeup();
            reader.join();
        }
    }

    /// Reads from the end of the topic until the consumer is woken up.
    private void consume(KafkaConsumer<byte[], byte[]> consumer, String topic) {
        List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
        try {
            consumer.assign(partitions);
            consumer.seekToEnd(partitions);
            while (true) {
                for (var record : consumer.poll(Duration.ofSeconds(1))) {
                    consumed.putIfAbsent(
                            new Place(record.partition(), record.offset()), Arrays.hashCode(record.value()));
                }
            }
        } catch (WakeupException over) {
            // The node is gone.
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }

    private static boolean mostlyTakes(NodeProcess node, String route) {
        Map<Boolean, Double> commits = Pages.get(node.httpAddress(), "/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith("chronik_group_commits_total{"))
                .collect(Collectors.partitioningBy(
                        line -> line.contains("route=\"" + route + "\""),
                        Collectors.summingDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))));
        return commits.getOrDefault(true, 0.0) > 2 * commits.getOrDefault(false, 0.0);
    }

    private static boolean hasTails(NodeProcess node) {
        return Pages.get(node.httpAddress(), "/metrics")
                .body()
                .lines()
                .anyMatch(line -> line.matches("chronik_tail_partitions [1-9].*"));
    }

    private void send(KafkaProducer<byte[], byte[]> producer, String topic, long first, Semaphore room) {
        try {
            for (long next = first; ; next++) {
                long number = next;
                room.acquire();
                int partition = Math.floorMod(number, PARTITIONS);
                var _ = producer.send(new ProducerRecord<>(topic, partition, null, value(number)), (at, error) -> {
                    // An offset that is given twice has lost its first record.
                    if (error == null) acknowledged.putIfAbsent(new Place(partition, at.offset()), number);
                    room.release();
                });
            }
        } catch (InterruptedException over) {
            // The node is gone.
        }
    }

    /// Whether a segment has whole megabytes, as those have that are written directly.
    private static boolean hasRoomAhead(NodeProcess node) throws IOException {
        try (Stream<Path> files = Files.find(
                node.dataDir().resolve("partitions"),
                2,
                (path, file) -> path.toString().endsWith(".log") && file.size() > 0 && file.size() % (1 << 20) == 0)) {
            return files.findAny().isPresent();
        }
    }

    private static byte[] value(long number) {
        SplittableRandom content = new SplittableRandom(number);
        byte[] value = new byte[8 + content.nextInt(MAX_RECORD_BYTES)];
        content.nextBytes(value);
        return value;
    }
}
