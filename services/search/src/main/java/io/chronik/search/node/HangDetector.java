package io.chronik.search.node;

import java.time.Duration;

/// Tells a child that hangs from one that is slow to respond, as on an overloaded machine. A restart would only add to
/// the load, because it verifies every index.
final class HangDetector {
    private static final long MAX_STALL_MS = 60_000;

    /// A JVM whose work is blocked still uses a little CPU time.
    private static final long MAX_WAIT_MS = 600_000;

    private Duration lastCpu = Duration.ZERO;
    private long advancedMs;

    /// @param cpu the child's total CPU time, or zero if it is unknown
    boolean hangs(long waitedMs, Duration cpu) {
        if (cpu.compareTo(lastCpu) > 0) advancedMs = waitedMs;
        lastCpu = cpu;
        return waitedMs - advancedMs >= MAX_STALL_MS || waitedMs >= MAX_WAIT_MS;
    }
}
