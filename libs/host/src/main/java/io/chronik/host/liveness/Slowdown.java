package io.chronik.host.liveness;

import java.util.Arrays;

/// Decides by which factor timeouts are extended, from regular samples of the machine's load. Pure.
///
/// Two signals count, whichever is worse: the length of the run queue, and how late this process's timers fire, which
/// also shows CPU quotas and stolen time. The median of the recent samples decides, so a single pause or a short burst
/// extends nothing. The factor rises at once and falls gradually.
final class Slowdown {
    static final int MAX_FACTOR = 8;
    static final int SAMPLES = 5;

    /// Up to here a machine is busy, as under a benchmark, and the configured timeouts hold.
    private static final double BUSY_RUNNABLE_PER_CPU = 5;

    private static final double RUNNABLE_PER_STEP = 2;
    private static final double LATE_MS_PER_STEP = 15;
    /// The decay for each sample, which halves the factor in about ten samples.
    private static final double DECAY = 0.93;

    private final double[] recent = new double[SAMPLES];
    private int next;
    private double held = 1;

    /// Returns the factor, from 1 to [#MAX_FACTOR].
    int onSample(long timerLateMs, double runnablePerCpu) {
        double ofQueue = 1 + (runnablePerCpu - BUSY_RUNNABLE_PER_CPU) / RUNNABLE_PER_STEP;
        recent[next] = Math.max(ofQueue, timerLateMs / LATE_MS_PER_STEP);
        next = (next + 1) % SAMPLES;
        double[] sorted = recent.clone();
        Arrays.sort(sorted);
        held = Math.clamp(Math.max(sorted[SAMPLES / 2], held * DECAY), 1, MAX_FACTOR);
        return (int) held;
    }
}
