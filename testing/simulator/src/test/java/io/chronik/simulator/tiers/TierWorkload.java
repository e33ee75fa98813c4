package io.chronik.simulator.tiers;

import io.chronik.simulator.Cluster;
import io.chronik.simulator.client.Workload;
import io.chronik.simulator.environment.SeededRandom;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// Gives records timestamps that are out of order, and often equal.
final class TierWorkload implements Workload {
    private static final int STEP_MS = 5;

    private final Cluster cluster;
    private final SeededRandom chance;
    private final int disorderMs;

    TierWorkload(Cluster cluster, SeededRandom chance) {
        this.cluster = cluster;
        this.chance = chance;
        this.disorderMs = (int) chance.between(10, 400);
    }

    @Override
    public SimpleRecord[] shape(SimpleRecord[] plain) {
        SimpleRecord[] shaped = new SimpleRecord[plain.length];
        for (int i = 0; i < plain.length; i++) {
            // A rare record from the future keeps the largest timestamp in the older part of the log.
            long shiftMs = chance.percent(1) ? chance.between(0, 1_000) : -chance.between(0, disorderMs);
            long timestampMs = Math.max(1, (cluster.time().nowMs() + shiftMs) / STEP_MS * STEP_MS);
            shaped[i] = new SimpleRecord(timestampMs, plain[i].key(), plain[i].value(), plain[i].headers());
        }
        return shaped;
    }
}
