package io.chronik.bench.cases;

import io.chronik.bench.load.JavaConsumer;
import io.chronik.bench.load.JavaProducer;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.RawProducers;
import io.chronik.bench.load.RawProducers.Shape;
import io.chronik.bench.load.Target;
import io.chronik.bench.load.Topics;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/// The produce and consume loads. Each uses a new topic, which is then counted, read back and deleted.
final class Loads {
    private static final double WARM_UP_SECONDS = 1;
    private static final int LINGER_MS = 5;
    private static final int CONSUMED_PARTITIONS = 12;
    private static final int CONSUMED_MIB = 2048;

    /// Topics of the consume case, by broker: filled once, read in every round.
    private static final ConcurrentHashMap<Target, String> FILLED = new ConcurrentHashMap<>();

    private Loads() {}

    /// Closed loop with the Java producer.
    static Case.LoadRun produce(int recordBytes, int batchBytes, int partitions) {
        return (target, seconds) -> onTopic(target, partitions, topic -> {
            JavaProducer producer = new JavaProducer(target, topic, recordBytes, batchBytes, LINGER_MS);
            Measured measured = producer.asFastAsPossible(WARM_UP_SECONDS, seconds);
            return new Produced(measured, producer.acknowledged());
        });
    }

    static Case.LoadRun raw(Shape shape) {
        return (target, seconds) -> onTopic(target, shape.partitions(), topic -> {
            RawProducers producers = new RawProducers(target, topic, shape);
            Measured measured = producers.run(WARM_UP_SECONDS, seconds);
            return new Produced(measured, producers.acknowledgedRecords());
        });
    }

    /// Reads 2 GiB that lie in the page cache. `way` is that of the reader to the broker.
    static Case.LoadRun consume(UnaryOperator<Target> way) {
        return (target, seconds) -> {
            int records = CONSUMED_MIB * 1024;
            String topic = FILLED.computeIfAbsent(target, _ -> fill(target, records));
            try (Topics topics = new Topics(target)) {
                return new JavaConsumer(way.apply(target), topic, CONSUMED_PARTITIONS)
                        .readAll(topics.count(topic, CONSUMED_PARTITIONS));
            }
        };
    }

    private static String fill(Target target, int atLeast) {
        try (Topics topics = new Topics(target)) {
            String topic = topics.create(CONSUMED_PARTITIONS);
            RawProducers producers =
                    new RawProducers(target, topic, new Shape(CONSUMED_PARTITIONS, 4, CONSUMED_PARTITIONS, 60, 1024));
            while (producers.acknowledgedRecords() < atLeast) producers.run(0, 1);
            new JavaConsumer(target, topic, CONSUMED_PARTITIONS).readAll(producers.acknowledgedRecords());
            return topic;
        }
    }

    /// What a load measured, and how many records were acknowledged to it in all.
    record Produced(Measured measured, long acknowledged) {}

    interface OnTopic {
        Produced run(String topic);
    }

    /// Afterwards the topic must have as many records as were acknowledged, and all of them are read back.
    static Measured onTopic(Target target, int partitions, OnTopic load) {
        try (Topics topics = new Topics(target)) {
            String topic = topics.create(partitions);
            try {
                Produced produced = load.run(topic);
                checkCount(topics.count(topic, partitions), produced.acknowledged);
                new JavaConsumer(target, topic, partitions).readAll(produced.acknowledged);
                return produced.measured;
            } finally {
                topics.delete(topic);
            }
        }
    }

    static void checkCount(long found, long acknowledged) {
        if (found != acknowledged)
            throw new IllegalStateException(found + " records in the log, " + acknowledged + " acknowledged");
    }
}
