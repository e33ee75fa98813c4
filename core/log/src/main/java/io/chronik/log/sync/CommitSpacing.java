package io.chronik.log.sync;

import java.util.function.LongSupplier;

/// Decides when group commits keep a minimum distance, to save CPU time (`docs/design/replication.md`). Each one starts
/// a round of replication, so a cluster otherwise spends whatever CPU time there is on ever smaller rounds. Used on the
/// syncer thread.
final class CommitSpacing {
    private static final long FIRST_SPACING_NS = 4_000_000;

    /// Applies if the CPUs stay short. It is less than a follower waits for its group commit before it fetches again.
    private static final long MAX_SPACING_NS = 8_000_000;

    private static final long WINDOW_NS = 500_000_000;

    /// The CPUs are short if the syncer waits for one for this share of the time.
    private static final double WAITING_SHARE = 0.08;

    /// With fewer logs, there is little to combine.
    private static final int MIN_LOGS = 2;

    /// Larger appends come from producers that fill their batches, and that any wait would hold back.
    private static final int MAX_BYTES_PER_LOG = 8 << 10;

    /// If less of the throughput remains, the producers wait for their acknowledgements.
    private static final double MIN_THROUGHPUT = 0.85;

    /// After so many windows, one without spacing shows whether it is still needed.
    private static final int SPACED_WINDOWS = 20;

    private static final int MAX_PAUSE_WINDOWS = 128;

    private final LongSupplier cpuWaitNs;

    private long spacingNs;
    private double freeBytesPerNs;
    private int spacedWindows;
    private long spacedBytes;
    private long spacedNs;
    private int pausedWindows;
    private int nextPauseWindows = 1;

    // The current window.
    private long beginNs;
    private long waitedBeforeNs;
    private long bytes;
    private long logs;
    private int commits;

    /// `cpuWaitNs` is the total time for which the calling thread has waited for a CPU.
    CommitSpacing(LongSupplier cpuWaitNs) {
        this.cpuWaitNs = cpuWaitNs;
    }

    /// The least time from the beginning of one group commit to that of the next, or 0.
    long spacingNs() {
        return spacingNs;
    }

    void onCommit(int commitLogs, long commitBytes, long nowNs) {
        if (commits++ == 0) {
            beginNs = nowNs;
            waitedBeforeNs = cpuWaitNs.getAsLong();
            return;
        }
        bytes += commitBytes;
        logs += commitLogs;
        long windowNs = nowNs - beginNs;
        if (windowNs < WINDOW_NS) return;
        if (spacingNs > 0) onSpaced(windowNs);
        else if (pausedWindows > 0) pausedWindows--;
        else if (hasSmallAppends() && commits > windowNs / MAX_SPACING_NS && isCpuShort(windowNs)) {
            spacingNs = FIRST_SPACING_NS;
            freeBytesPerNs = (double) bytes / windowNs;
            spacedWindows = 0;
            spacedBytes = 0;
            spacedNs = 0;
        }
        bytes = 0;
        logs = 0;
        commits = 0;
    }

    private boolean hasSmallAppends() {
        return logs >= (long) MIN_LOGS * commits && bytes < logs * MAX_BYTES_PER_LOG;
    }

    private boolean isCpuShort(long windowNs) {
        return cpuWaitNs.getAsLong() - waitedBeforeNs >= WAITING_SHARE * windowNs;
    }

    private void onSpaced(long windowNs) {
        spacedBytes += bytes;
        spacedNs += windowNs;
        if (spacedBytes < MIN_THROUGHPUT * freeBytesPerNs * spacedNs) {
            spacingNs = 0;
            pausedWindows = nextPauseWindows;
            nextPauseWindows = Math.min(2 * nextPauseWindows, MAX_PAUSE_WINDOWS);
        } else if (++spacedWindows == SPACED_WINDOWS || !hasSmallAppends()) {
            spacingNs = 0;
            nextPauseWindows = 1;
        } else if (isCpuShort(windowNs)) spacingNs = MAX_SPACING_NS;
    }
}
