package io.chronik.bench.cases;

import io.chronik.bench.load.CommittedReader;
import io.chronik.bench.load.JavaProducer;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Target;
import io.chronik.bench.load.Topics;
import io.chronik.bench.load.TransactionalProducers;
import io.chronik.bench.load.TransactionalProducers.Shape;
import java.util.List;

/// Transactional loads, each on a new topic. Afterwards, a `read_committed` consumer must find exactly the
/// committed records.
final class TransactionLoads {
    static final int[] PRODUCERS = {1, 8, 64};
    static final String LARGE = "transactions-large-1024b-64kib-12p";
    static final String VISIBLE = "transactions-visible";

    private static final double WARM_UP_SECONDS = 2;
    private static final int SMALL_RECORDS = 10;
    private static final Shape LARGE_SHAPE = new Shape(1, 100_000, 1024, 64 << 10, 5);
    private static final int LARGE_PARTITIONS = 12;
    private static final int VISIBLE_WARM_UP = 200;
    private static final int VISIBLE_COMMITS = 1_000;

    private TransactionLoads() {}

    static void addTo(List<Case> cases, List<String> brokers) {
        for (int partitions : new int[] {1, 12}) {
            for (int producers : PRODUCERS) {
                Shape small = new Shape(producers, SMALL_RECORDS, 100, 16 << 10, 0);
                cases.add(new Case.Load(name(producers, partitions), brokers, load(small, partitions)));
            }
        }
        cases.add(new Case.Load(LARGE, brokers, TransactionLoads::large));
        cases.add(new Case.Load(VISIBLE, brokers, TransactionLoads::visible));
    }

    static String name(int producers, int partitions) {
        return "transactions-" + producers + "-on-" + partitions;
    }

    private static Case.LoadRun load(Shape shape, int partitions) {
        return (target, seconds) -> {
            try (Topics topics = new Topics(target)) {
                String topic = topics.create(partitions);
                TransactionalProducers producers = new TransactionalProducers(target, topic, shape);
                Measured measured = producers.run(WARM_UP_SECONDS, seconds);
                new CommittedReader(target, topic, partitions).checkCount(producers.committedRecords());
                topics.delete(topic);
                return measured;
            }
        };
    }

    /// Against the same records without transactions.
    private static Measured large(Target target, double seconds) {
        try (Topics topics = new Topics(target)) {
            String topic = topics.create(LARGE_PARTITIONS);
            TransactionalProducers with = new TransactionalProducers(target, topic, LARGE_SHAPE);
            JavaProducer without = new JavaProducer(
                    target, topic, LARGE_SHAPE.recordBytes(), LARGE_SHAPE.batchBytes(), LARGE_SHAPE.lingerMs());
            Measured measured = AlternatingRuns.compare(
                    seconds,
                    (on, turn) -> on
                            ? with.run(AlternatingRuns.WARM_UP_SECONDS, turn)
                            : without.asFastAsPossible(AlternatingRuns.WARM_UP_SECONDS, turn));
            new CommittedReader(target, topic, LARGE_PARTITIONS)
                    .checkCount(with.committedRecords() + without.acknowledged());
            topics.delete(topic);
            return measured;
        }
    }

    private static Measured visible(Target target, double seconds) {
        try (Topics topics = new Topics(target)) {
            String topic = topics.create(1);
            Measured measured = new CommittedReader(target, topic, 1).commitToVisible(VISIBLE_WARM_UP, VISIBLE_COMMITS);
            topics.delete(topic);
            return measured;
        }
    }
}
