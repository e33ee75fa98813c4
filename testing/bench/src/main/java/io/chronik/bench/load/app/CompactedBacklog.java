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

    private CompactedBacklog() {}

    /// Fills the partition for `seconds`, and measures the application while the compaction writes below `disk`.
    public static Measured measureDuringCompaction(Target target, Application application, Path disk, double seconds) {
        try (Topics topics = new Topics(target)) {
            String topic = topics.createReplicated(1, 1, SEGMENTS);
            try {
                try (Application writer = new Application(target, topic, Workload.fullSpeed(1))) {
                    var _ = writer.measureWhile(Application.forSeconds(seconds));
                }
                Path output = directoryOf(topics.describe(topic).topicId() + "-0", disk)
                        .resolve("00000000000000000000.log.cleaned");
                topics.alter(topic, Map.of("cleanup.policy", "compact"));
                BooleanSupplier inTime = Application.forSeconds(PATIENCE_SECONDS);
                var _ = application.measureWhile(() -> !Files.exists(output) && inTime.getAsBoolean());
                if (!Files.exists(output)) throw new IllegalStateException("no compaction has begun");
                return application.measureWhile(() -> Files.exists(output));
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
