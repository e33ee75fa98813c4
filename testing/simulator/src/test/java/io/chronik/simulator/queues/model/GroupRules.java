package io.chronik.simulator.queues.model;

import io.chronik.simulator.environment.SeededRandom;

/// One version of the share group's settings. Times and the window are far below what a real node allows, so that
/// a few virtual seconds reach every limit.
///
/// @param backoffMs 0 without back-off
public record GroupRules(
        int lockMs,
        int deliveryLimit,
        int window,
        boolean windowCountsOffsets,
        boolean readCommitted,
        int backoffMs,
        int backoffMaxMs,
        boolean delay,
        boolean keyOrder,
        boolean deadLetters) {
    private static final int SETTINGS = 10;

    static GroupRules any(SeededRandom chance) {
        return new GroupRules(
                (int) chance.between(60, 250),
                (int) chance.between(2, 5),
                (int) (chance.percent(70) ? chance.between(3, 10) : chance.between(10, 60)),
                chance.percent(15),
                chance.percent(75),
                chance.percent(50) ? 0 : (int) chance.between(10, 80),
                (int) chance.between(40, 200),
                chance.percent(50),
                chance.percent(45),
                chance.percent(60));
    }

    /// The same with one setting changed.
    GroupRules changed(SeededRandom chance) {
        GroupRules other = any(chance);
        int which = chance.below(SETTINGS);
        return new GroupRules(
                which == 0 ? other.lockMs : lockMs,
                which == 1 ? other.deliveryLimit : deliveryLimit,
                which == 2 ? other.window : window,
                (which == 3) != windowCountsOffsets,
                (which == 4) != readCommitted,
                which == 5 ? other.backoffMs : backoffMs,
                which == 6 ? other.backoffMaxMs : backoffMaxMs,
                (which == 7) != delay,
                (which == 8) != keyOrder,
                (which == 9) != deadLetters);
    }

    /// The shortest wait after the delivery `deliveryCount`.
    int backoffAfterMs(int deliveryCount) {
        return Math.min(backoffMaxMs, backoffMs << (deliveryCount - 1));
    }
}
