package io.chronik.simulator.queues;

import static io.chronik.simulator.oracle.Oracle.check;

import io.chronik.simulator.Cluster;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.queues.model.Exchange;

/// The quota of all consumers, in a third of the seeds. While faults last, a response can exceed it by more than a
/// lock's duration.
///
/// Q13: a throttled consumer acquires nothing. It could not acknowledge in time, and its jobs would run again.
final class SharedQuota {
    private final Cluster cluster;
    private final SeededRandom chance;
    private final int exceededPercent;
    private long throttledUntilMs;

    SharedQuota(Cluster cluster) {
        this.cluster = cluster;
        this.chance = cluster.chance("share quota");
        this.exceededPercent = chance.percent(67) ? 0 : (int) chance.between(1, 15);
    }

    long throttleMs() {
        return Math.max(0, throttledUntilMs - cluster.time().nowMs());
    }

    void onAcquired(Exchange exchange) {
        check(throttleMs() == 0, "Q13: %s acquires records while it is throttled", exchange);
        if (!cluster.network().isCalm() && chance.percent(exceededPercent))
            throttledUntilMs = cluster.time().nowMs() + chance.between(1, 300);
    }
}
