package io.chronik.simulator.tiers;

import io.chronik.simulator.environment.SeededRandom;

/// The retention settings of a topic, which are fixed for a seed. -1 means unlimited.
record TopicRules(long retentionMs, long retentionBytes, long localMs, long localBytes) {
    /// Retention is often shorter than the delays of jobs.
    static TopicRules tight(SeededRandom chance) {
        long retentionMs = chance.percent(50) ? chance.between(200, 800) : -1;
        long retentionBytes = chance.percent(40) ? chance.between(2_000, 8_000) : -1;
        return new TopicRules(retentionMs, retentionBytes, chance.between(1, 200), retentionBytes);
    }

    static TopicRules of(SeededRandom chance) {
        long retentionMs = chance.percent(20) ? chance.between(500, 1_500) : -1;
        long retentionBytes = chance.percent(20) ? chance.between(6_000, 20_000) : -1;
        boolean localByTime = chance.percent(60);
        return new TopicRules(
                retentionMs,
                retentionBytes,
                localByTime ? chance.between(1, 200) : retentionMs,
                localByTime ? retentionBytes : chance.between(1, 5_000));
    }
}
