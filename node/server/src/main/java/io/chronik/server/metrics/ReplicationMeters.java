package io.chronik.server.metrics;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import io.chronik.partitions.replica.ReplicaKey;
import io.chronik.partitions.replica.ReplicationMeter;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// ISR changes, unclean elections, replication throttles and follower lag, under Kafka's names where it has them.
public final class ReplicationMeters implements ReplicationMeter {
    private final LongAdder shrinks = new LongAdder();
    private final LongAdder expands = new LongAdder();
    private final LongAdder uncleanElections = new LongAdder();
    private final LongAdder recordsLost = new LongAdder();
    private final LongAdder throttledSent = new LongAdder();
    private final LongAdder throttledFetched = new LongAdder();
    private final Map<ReplicaKey, Long> lags = new ConcurrentHashMap<>();

    @Override
    public void onIsrShrunk() {
        shrinks.increment();
    }

    @Override
    public void onIsrExpanded() {
        expands.increment();
    }

    @Override
    public void onFetched(ReplicaKey partition, long lag) {
        lags.put(partition, Math.max(0, lag));
    }

    @Override
    public void onStopped(ReplicaKey partition) {
        lags.remove(partition);
    }

    @Override
    public void onUncleanElection() {
        uncleanElections.increment();
    }

    @Override
    public void onCommittedLost(long records) {
        recordsLost.add(records);
    }

    @Override
    public void onThrottledSent(long bytes) {
        throttledSent.add(bytes);
    }

    @Override
    public void onThrottledFetched(long bytes) {
        throttledFetched.add(bytes);
    }

    void collect(MetricFamilies families) {
        String manager = "kafka_server_replicamanager_";
        families.counter(
                        manager + "isrshrinks",
                        "ISR shrinks by leaders on this node, each because a follower lagged for longer than"
                                + " replica.lag.time.max.ms. Removals by the controller (fenced nodes, lost replicas)"
                                + " are not counted.")
                .add(shrinks.sum());
        families.counter(manager + "isrexpands", "ISR expansions by leaders on this node.")
                .add(expands.sum());
        families.counter(
                        "kafka_controller_controllerstats_uncleanleaderelections",
                        "Times that this node became the leader of a partition without being in its ISR.")
                .add(uncleanElections.sum());
        families.counter(
                        "chronik_replication_lost_records",
                        "Committed records that replicas on this node truncated after an unclean leader election.")
                .add(recordsLost.sum());
        Family throttled = families.counter(
                "chronik_replication_throttled_bytes",
                "Bytes copied to replicas outside the ISR under the leader or follower replication throttle.",
                "side");
        throttled.add(throttledSent.sum(), "leader");
        throttled.add(throttledFetched.sum(), "follower");
        long maxLag = lags.values().stream().mapToLong(Long::longValue).max().orElse(0);
        families.gauge(
                        "kafka_server_replicafetchermanager_maxlag",
                        "Largest number of committed records that a follower replica on this node lacks.",
                        "clientId")
                .add(maxLag, "Replica");
    }
}
