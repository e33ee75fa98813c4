package io.chronik.bench.cases;

import static io.chronik.bench.cases.Clusters.NODES;
import static io.chronik.bench.cases.FirstContact.awaitMetadata;
import static io.chronik.bench.cases.FirstContact.pause;

import io.chronik.bench.broker.BrokerCluster;
import io.chronik.bench.broker.BrokerProcess;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import io.chronik.bench.load.Topics;
import io.chronik.bench.load.app.LibrdkafkaApplication;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Kills nodes of a lightly loaded cluster, and measures how long the worst of a librdkafka producer's partitions
/// waits. Each fault has a new topic, so that every node leads partitions, and a new producer, so that no reconnect
/// backoff is left from the fault before.
final class LibrdkafkaFailovers {
    private static final int PARTITIONS = 12;
    private static final int STEADY_SECONDS = 1;

    /// By this time after a kill, the producer has read the last responses of the dead node.
    private static final long LAST_RESPONSES_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private interface Fault {
        /// Leaves all nodes started. `index` counts the faults of the cluster.
        Measured inject(BrokerCluster cluster, LibrdkafkaApplication application, int index);
    }

    private LibrdkafkaFailovers() {}

    /// Kills the nodes in turn, and so the controller at least once in three faults.
    static Case.SeriesRun killOne() {
        return series((cluster, application, index) -> {
            BrokerProcess node = cluster.node(index % NODES + 1);
            var _ = application.takeLongestGapMs();
            node.kill();
            application.awaitAcksAfter(System.nanoTime() + LAST_RESPONSES_NS);
            pause(1); // A partition can stall after the others have recovered.
            application.awaitAcksAfter(System.nanoTime());
            double gapMs = application.takeLongestGapMs();
            node.restart();
            return Measured.of(Metric.UNAVAILABLE_MS, gapMs);
        });
    }

    /// From starting the killed nodes until every partition has acknowledged a record.
    static Case.SeriesRun killAll() {
        return series((cluster, application, _) -> {
            cluster.nodes().parallelStream().forEach(BrokerProcess::kill);
            long beginNs = System.nanoTime();
            cluster.nodes().forEach(BrokerProcess::restart);
            application.awaitAcksAfter(beginNs + LAST_RESPONSES_NS);
            return Measured.of(Metric.ALL_AGAIN_SECONDS, (System.nanoTime() - beginNs) / 1e9);
        });
    }

    private static Case.SeriesRun series(Fault fault) {
        return (recipe, work, times, seen) -> {
            if (times == 0) return;
            try (BrokerCluster cluster = BrokerCluster.start(recipe.withoutRebalanceDelay(), work, NODES)) {
                Clusters.awaitService(cluster);
                for (int i = 0; i < times; i++) seen.accept(once(cluster, fault, i));
            }
        };
    }

    private static Measured once(BrokerCluster cluster, Fault fault, int index) {
        try (Topics topics = new Topics(cluster.target())) {
            String topic = topics.createReplicated(PARTITIONS, NODES, Clusters.TWO_IN_SYNC);
            Measured measured;
            try (var application = new LibrdkafkaApplication(cluster.target(), topic, PARTITIONS)) {
                application.awaitStart();
                pause(STEADY_SECONDS);
                // librdkafka has a timer of one second, and the faults must not all fall at the same point of it.
                LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(TimeUnit.SECONDS.toNanos(1)));
                measured = fault.inject(cluster, application, index);
                application.finish();
            }
            for (BrokerProcess node : cluster.nodes()) {
                var _ = awaitMetadata(node);
            }
            Topics.await(() -> topics.liveNodes() == NODES);
            topics.awaitInSync(topic, PARTITIONS, NODES);
            topics.delete(topic);
            return measured;
        }
    }
}
