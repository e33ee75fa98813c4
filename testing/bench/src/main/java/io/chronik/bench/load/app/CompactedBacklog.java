package io.chronik.bench.load.app;

import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Target;
import io.chronik.bench.load.Topics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// A partition with unique keys, which one Chronik node compacts and so rewrites as a whole.
public final class CompactedBacklog {
    private static final int PATIENCE_SECONDS = 60;
    private static final Map<String, String> SEGMENTS = Map.of("segment.bytes", String.valueOf(32 << 20));

    /// A compaction leaves a segment with unique keys alone, unless it can merge it with others.
    private static final Map<String, String> MERGED =
            Map.of("cleanup.policy", "compact", "segment.bytes", String.valueOf(128 << 20));

    private CompactedBacklog() {}

    /// Watches the files that the steps of a compaction write. There is none for a moment between two steps.
    private static final class Outputs {
        private static final long BETWEEN_STEPS_NS = 300_000_000;
        private static final long POLL_NS = 10_000_000;

        private final Path directory;
        private long polledNs = System.nanoTime();
        private long seenNs = polledNs - BETWEEN_STEPS_NS;

        Outputs(Path directory) {
            this.directory = directory;
        }

        boolean areWritten() {
            long nowNs = System.nanoTime();
            if (nowNs - polledNs >= POLL_NS) {
                polledNs = nowNs;
                try (Stream<Path> files = Files.list(directory)) {
                    if (files.anyMatch(file -> file.toString().endsWith(".log.cleaned"))) seenNs = nowNs;
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
            return nowNs - seenNs < BETWEEN_STEPS_NS;
        }
    }

    /// Fills the partition for `seconds`, and measures the application while the compaction writes below `disk`.
    public static Measured measureDuringCompaction(Target target, Application application, Path disk, double seconds) {
        try (Topics topics = new Topics(target)) {
            String topic = topics.createReplicated(1, 1, SEGMENTS);
            try {
                try (Application writer = new Application(target, topic, Workload.fullSpeed(1))) {
                    var _ = writer.measureWhile(Application.forSeconds(seconds));
                }
                Outputs outputs = new Outputs(directoryOf(topics.describe(topic).topicId() + "-0", disk));
                topics.alter(topic, MERGED);
                BooleanSupplier inTime = Application.forSeconds(PATIENCE_SECONDS);
                var _ = application.measureWhile(() -> !outputs.areWritten() && inTime.getAsBoolean());
                if (!outputs.areWritten()) throw new IllegalStateException("no compaction has begun");
                return application.measureWhile(outputs::areWritten);
            } finally {
                topics.delete(topic);
            }
        }
    }

    private static Path directoryOf(String partition, Path disk) {
        try (Stream<Path> brokers = Files.list(disk)) {
            return brokers.map(broker -> broker.resolve("data/partitions").resolve(partition))
                    .filter(Files::exists)
                    .findAny()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
