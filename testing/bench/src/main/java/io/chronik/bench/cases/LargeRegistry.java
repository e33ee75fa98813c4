package io.chronik.bench.cases;

import static io.chronik.bench.cases.FirstContact.awaitMetadata;
import static io.chronik.bench.cases.FirstContact.secondsSince;

import io.chronik.bench.broker.BrokerProcess;
import io.chronik.bench.load.HttpCalls;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import io.chronik.bench.load.Topics;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.HdrHistogram.AtomicHistogram;
import org.HdrHistogram.Histogram;

/// Registers 10,000 subjects with 10 different Avro schemas each, kills the node, and measures how it comes back:
/// the time to load the schemas, their memory, and reads by id.
final class LargeRegistry {
    private static final int SUBJECTS = 10_000;
    private static final int VERSIONS = 10;
    private static final int FIRST_FIELDS = 5;
    private static final int READERS = 4;
    private static final int WARM_UP_SECONDS = 3;
    private static final int READ_SECONDS = 5;

    private final HttpCalls registry;

    /// By `subject * VERSIONS + version`.
    private final int[] ids = new int[SUBJECTS * VERSIONS];

    private LargeRegistry(HttpCalls registry) {
        this.registry = registry;
    }

    static Measured measure(BrokerProcess broker, HttpCalls registry) {
        return new LargeRegistry(registry).measure(broker);
    }

    private Measured measure(BrokerProcess broker) {
        awaitMetadata(broker);
        long emptyHeapBytes = ManyPartitions.liveHeapBytes(broker.pid());
        double fillSeconds = secondsSince(System.nanoTime(), this::fill);
        broker.kill();
        broker.restart();
        double startSeconds = awaitMetadata(broker);
        double firstReadSeconds = secondsSince(broker.startedNs(), this::awaitNewest);
        if (registry.get("/subjects").size() != SUBJECTS) throw new IllegalStateException("subjects are missing");
        readAtRandom(WARM_UP_SECONDS);
        Histogram latencies = readAtRandom(READ_SECONDS);
        return Measured.of(RegistryCases.LOAD_SECONDS, firstReadSeconds - startSeconds)
                .with(RegistryCases.FIRST_READ_SECONDS, firstReadSeconds)
                .with(Metric.RESIDENT_MB, broker.figures().residentBytes() / 1e6)
                .with(RegistryCases.HEAP_MB, (ManyPartitions.liveHeapBytes(broker.pid()) - emptyHeapBytes) / 1e6)
                .with(RegistryCases.REGISTRATIONS_PER_SECOND, ids.length / fillSeconds)
                .with(latencies);
    }

    private void fill() {
        Topics.await(() -> responds("/subjects"));
        inParallel(HttpCalls.MAX_CONNECTIONS, first -> {
            for (int subject = first; subject < SUBJECTS; subject += HttpCalls.MAX_CONNECTIONS) {
                for (int version = 0; version < VERSIONS; version++) {
                    ids[subject * VERSIONS + version] =
                            registry.register("topic-" + subject + "-value", schema(subject, version));
                }
            }
        });
    }

    /// Each version adds an optional field, so the schemas have 400 to 950 bytes.
    private static String schema(int subject, int version) {
        List<String> fields = IntStream.range(0, FIRST_FIELDS + version)
                .mapToObj(i -> "{\"name\":\"attribute" + i + "\",\"type\":[\"null\",\"string\"],\"default\":null}")
                .toList();
        return "{\"type\":\"record\",\"name\":\"" + name(subject)
                + "\",\"namespace\":\"com.example.events\",\"fields\":[" + String.join(",", fields) + "]}";
    }

    private static String name(int subject) {
        return "Event" + subject;
    }

    private void awaitNewest() {
        int newest = IntStream.of(ids).max().orElseThrow();
        Topics.await(() -> responds("/schemas/ids/" + newest));
    }

    private boolean responds(String path) {
        try {
            registry.get(path);
            return true;
        } catch (UncheckedIOException notYet) {
            return false;
        }
    }

    private Histogram readAtRandom(int seconds) {
        Histogram latencies = new AtomicHistogram(TimeUnit.MINUTES.toNanos(2), 3);
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        inParallel(READERS, _ -> {
            for (long beginNs; (beginNs = System.nanoTime()) < endNs; ) {
                int index = ThreadLocalRandom.current().nextInt(ids.length);
                String schema = registry.schema(ids[index]);
                latencies.recordValue(System.nanoTime() - beginNs);
                if (!schema.contains('"' + name(index / VERSIONS) + '"')) {
                    throw new IllegalStateException("id " + ids[index] + " has another schema now");
                }
            }
        });
        return latencies;
    }

    private static void inParallel(int threads, IntConsumer work) {
        try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
            CompletableFuture.allOf(IntStream.range(0, threads)
                            .mapToObj(index -> CompletableFuture.runAsync(() -> work.accept(index), pool))
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
        }
    }
}
