package io.chronik.bench.load.app;

import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import io.chronik.bench.load.RawProducers;
import io.chronik.bench.load.RawProducers.Shape;
import io.chronik.bench.load.Target;
import io.chronik.bench.load.Topics;

/// A large topic that is written once for each broker, and that a new consumer group reads in every run.
public final class Backlog {
    private static final String TOPIC = "bench-backlog";
    private static final int PARTITIONS = 16;
    private static final int RECORD_BYTES = 1024;
    private static final Shape PRODUCERS = new Shape(PARTITIONS, 4, PARTITIONS, 60, RECORD_BYTES);

    private Backlog() {}

    /// Returns the bytes that it had.
    public static long delete(Target target) {
        try (Topics topics = new Topics(target)) {
            if (!topics.exists(TOPIC)) return 0;
            long sizeBytes = topics.sizeBytes(TOPIC);
            topics.delete(TOPIC);
            return sizeBytes;
        }
    }

    /// Writes at least `bytes` of values, unless the topic exists.
    public static void write(Target target, long bytes) {
        try (Topics topics = new Topics(target)) {
            if (topics.exists(TOPIC)) return;
            topics.create(TOPIC, PARTITIONS);
            topics.awaitLeaders(TOPIC, PARTITIONS);
            topics.count(TOPIC, PARTITIONS); // Kafka names leaders before they serve; this waits for them.
            RawProducers producers = new RawProducers(target, TOPIC, PRODUCERS);
            while (producers.acknowledgedRecords() * RECORD_BYTES < bytes) producers.run(0, 0.5);
        }
    }

    /// Measures the application for as long as a consumer needs to read the whole backlog.
    public static Measured measureDuringCatchUp(Target target, Application application) {
        long records;
        try (Topics topics = new Topics(target)) {
            records = topics.count(TOPIC, PARTITIONS);
        }
        long[] nextOffsets = new long[PARTITIONS];
        try (GroupMember member = new GroupMember(target, TOPIC, (record, _) -> {
            long expected = nextOffsets[record.partition()]++;
            if (record.offset() != expected)
                throw new IllegalStateException("offset " + record.offset() + " arrived instead of " + expected);
            return true;
        })) {
            member.awaitAssignment();
            Measured measured = application.measureWhile(member.untilConsumed(records));
            double bytes = (double) records * RECORD_BYTES;
            return measured.with(Metric.BACKLOG_GB, bytes / 1e9)
                    .with(Metric.CATCH_UP_MIB_PER_SECOND, bytes / (1 << 20) / measured.get(Metric.SECONDS));
        }
    }
}
