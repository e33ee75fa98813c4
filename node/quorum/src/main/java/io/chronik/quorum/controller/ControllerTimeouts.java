package io.chronik.quorum.controller;

import java.util.Map;

/// The controller's timeouts and intervals.
///
/// @param liveness the heartbeat timeouts
/// @param fetchTimeoutMs how long the previous controller was silent before this node could be elected
/// @param balanceMs the interval of preferred leader checks, or 0 to disable them
public record ControllerTimeouts(NodeLiveness.Times liveness, long fetchTimeoutMs, long balanceMs) {
    private static final long TICKS_PER_SESSION = 4;

    /// Reads the settings by their Kafka names, with defaults for those that are not set.
    public static ControllerTimeouts of(Map<String, String> settings) {
        long sessionMs = number(settings, "broker.session.timeout.ms", 2_000);
        boolean balances = !"false".equalsIgnoreCase(settings.get("auto.leader.rebalance.enable"));
        return new ControllerTimeouts(
                new NodeLiveness.Times(
                        sessionMs,
                        number(settings, "chronik.node.disconnect.grace.ms", 100),
                        Math.max(1, sessionMs / TICKS_PER_SESSION)),
                number(settings, "controller.quorum.fetch.timeout.ms", 1_000),
                balances ? 1_000 * number(settings, "leader.imbalance.check.interval.seconds", 30) : 0);
    }

    private static long number(Map<String, String> settings, String name, long whenAbsent) {
        String value = settings.get(name);
        return value == null ? whenAbsent : Long.parseLong(value.trim());
    }
}
