package io.chronik.it.years;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import io.chronik.it.node.FileTrees;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/// Writes far more than the other workloads, to a topic with the default retention. The disks and the object store
/// must keep only the recent part of it.
final class Disks implements Workload {
    private static final String TOPIC = "shop-clicks";
    private static final int RECORD_BYTES = 100_000;
    private static final int STEP_BYTES = 4_000_000;
    /// For all other topics and the metadata.
    private static final long OTHER_BYTES = 16_000_000;
    private static final Duration ON_DISK =
            Orders.RETENTION.plus(Orders.SEGMENT).plus(SLACK);
    private static final Duration QUARANTINE = Duration.ofDays(1);
    /// The backup keeps deleted records for a day, and an object is deleted by the fourth sweep that follows.
    /// Few sweeps run in a step, however long it is.
    private static final int STEPS_IN_STORE = 5;

    private final Site site;
    private final KafkaProducer<byte[], byte[]> producer;
    private final List<Instant> written = new ArrayList<>();

    Disks(Site site) {
        this.site = site;
        site.create(TOPIC, Map.of());
        producer = Clients.byteProducer(site);
    }

    @Override
    public void checkExpired() {
        for (int node : site.running()) {
            assertThat(growingBytes(node))
                    .as("the bytes of node %d", node)
                    .isLessThan(OTHER_BYTES + stepsWithin(ON_DISK) * STEP_BYTES);
            if (SharedClock.isOlder(site.lastStart(), QUARANTINE.plus(SLACK)))
                assertThat(FileTrees.sizeBytes(data(node).resolve("quarantine")))
                        .as("the quarantine of node %d", node)
                        .isZero();
        }
        long steps = stepsWithin(ON_DISK.plusDays(1)) + STEPS_IN_STORE;
        assertThat(FileTrees.sizeBytes(site.store()))
                .as("the bytes of the store")
                .isLessThan(OTHER_BYTES + steps * STEP_BYTES);
    }

    private long stepsWithin(Duration age) {
        return written.stream().filter(time -> !SharedClock.isOlder(time, age)).count();
    }

    /// The commit journal and DuckDB's library have a fixed size.
    private long growingBytes(int node) {
        return FileTrees.below(data(node)).stream()
                .filter(file -> !file.getFileName().toString().matches("commit-journal.*|.*duckdb.*\\.so.*"))
                .mapToLong(file -> file.toFile().length())
                .sum();
    }

    private Path data(int node) {
        return site.cluster().node(node).dataDir();
    }

    @Override
    public void work() {
        byte[] value = new byte[RECORD_BYTES];
        Stream.generate(() -> producer.send(new ProducerRecord<>(TOPIC, value)))
                .limit(STEP_BYTES / RECORD_BYTES)
                .toList()
                .forEach(Clients::get);
        written.add(Instant.now());
    }

    @Override
    public void checkAtEnd() {
        System.out.printf(
                "of %d MB, the nodes have %s MB and the store has %d MB%n",
                (long) written.size() * STEP_BYTES / 1_000_000,
                site.running().stream()
                        .map(node -> growingBytes(node) / 1_000_000)
                        .toList(),
                FileTrees.sizeBytes(site.store()) / 1_000_000);
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
