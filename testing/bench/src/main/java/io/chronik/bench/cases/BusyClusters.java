package io.chronik.bench.cases;

import static io.chronik.bench.cases.Clusters.NODES;
import static io.chronik.bench.cases.FirstContact.awaitMetadata;
import static io.chronik.bench.cases.FirstContact.pause;

import io.chronik.bench.broker.BrokerCluster;
import io.chronik.bench.broker.BrokerProcess;
import io.chronik.bench.load.AckGaps;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import io.chronik.bench.load.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// Kills nodes of a cluster whose CPUs are saturated. Each of 12 partitions gets 500 single records a second with
/// acks=all, which is more than two cores can handle.
final class BusyClusters {
    static final String ALL_AGAIN_SECONDS = "allAgainSeconds";
    private static final int PARTITIONS = 12;
    private static final int STEADY_SECONDS = 5;

    /// Answers of a node that is dead are all read after this time, and no node serves so soon after its launch.
    private static final long LAST_WORDS_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long MOST_NS = TimeUnit.SECONDS.toNanos(90);

    private BusyClusters() {}

    /// All nodes at once, which are started again at once: `allAgainSeconds` from there until every partition has
    /// acknowledged a record.
    static Case.SeriesRun killAll() {
        return (recipe, work, times, seen) -> {
            if (times == 0) return;
            try (Busy busy = new Busy(BrokerCluster.start(recipe, work, NODES))) {
                for (int i = 0; i < times; i++) {
                    busy.steady();
                    busy.cluster.nodes().parallelStream().forEach(BrokerProcess::kill);
                    long beginNs = System.nanoTime();
                    busy.cluster.nodes().forEach(BrokerProcess::restart);
                    busy.awaitAcks(beginNs + LAST_WORDS_NS);
                    seen.accept(Measured.of(ALL_AGAIN_SECONDS, (System.nanoTime() - beginNs) / 1e9));
                }
            }
        };
    }

    /// One node, each in its turn: `unavailableMs` is the longest time without an acknowledgement that any of the
    /// partitions had until the node, which is started at once, has all its replicas in sync again after
    /// `backInSyncSeconds`.
    static Case.SeriesRun killOne() {
        return (recipe, work, times, seen) -> {
            if (times == 0) return;
            try (Busy busy = new Busy(BrokerCluster.start(recipe, work, NODES))) {
                for (int i = 0; i < times; i++) {
                    busy.steady();
                    BrokerProcess node = busy.cluster.node(i % NODES + 1);
                    busy.gaps.forEach(AckGaps::reset);
                    node.kill();
                    long beginNs = System.nanoTime();
                    node.restart();
                    // With acks=all, what is acknowledged now says that its replicas no longer count as in sync.
                    busy.awaitAcks(beginNs + LAST_WORDS_NS);
                    var _ = awaitMetadata(node);
                    busy.awaitInSync();
                    double backSeconds = (System.nanoTime() - beginNs) / 1e9;
                    double longestMs = busy.gaps.stream()
                            .mapToDouble(AckGaps::longestMs)
                            .max()
                            .orElseThrow();
                    seen.accept(Measured.of(Metric.UNAVAILABLE_MS, longestMs)
                            .with(Metric.BACK_IN_SYNC_SECONDS, backSeconds));
                }
            }
        };
    }

    /// A cluster and those who write to it.
    private static final class Busy implements AutoCloseable {
        private final BrokerCluster cluster;
        private final Topics topics;
        private final String topic;
        private final List<AckGaps> gaps = new ArrayList<>();

        Busy(BrokerCluster cluster) {
            this.cluster = cluster;
            Clusters.awaitService(cluster);
            topics = new Topics(cluster.target());
            topic = topics.createReplicated(PARTITIONS, NODES, Clusters.TWO_IN_SYNC);
            for (int partition = 0; partition < PARTITIONS; partition++)
                gaps.add(new AckGaps(cluster.target(), topic, partition));
        }

        /// All replicas are in sync, and every partition acknowledges.
        void steady() {
            awaitInSync();
            pause(STEADY_SECONDS);
            awaitAcks(System.nanoTime());
        }

        void awaitInSync() {
            Topics.await(() -> topics.liveNodes() == NODES);
            topics.awaitInSync(topic, PARTITIONS, NODES);
        }

        /// Until every partition has acknowledged a record after `fromNs`.
        void awaitAcks(long fromNs) {
            Predicate<AckGaps> acknowledges = each -> each.lastAckNs() - fromNs > 0;
            Topics.await(() -> {
                if (System.nanoTime() - fromNs > MOST_NS)
                    throw new IllegalStateException("a partition takes no records for 90 s");
                return gaps.stream().allMatch(acknowledges);
            });
        }

        @Override
        public void close() {
            try {
                gaps.forEach(AckGaps::close);
                topics.close();
            } finally {
                cluster.close();
            }
        }
    }
}
