package io.chronik.log.sync;

/// Decides whether group commits that suit the journal bypass it, because the disk's bandwidth cannot take their bytes
/// twice (`docs/design/log.md`). No measurement tells whether bandwidth or IOPS would limit the other way. So while the
/// disk holds producers back, it tries that way now and then, and keeps the faster one. Thread-safe.
final class WriteOncePolicy {
    /// With less, rewriting each file's last block and its inode costs as much as the journal.
    private static final int MIN_BYTES_PER_LOG = 8 << 10;

    private static final int MIN_BYTES = 64 << 10;
    private static final long WINDOW_NS = 400_000_000;

    /// Until the other way's late writes have ended, and the volume's saved allowance is spent.
    private static final long SETTLE_NS = 200_000_000;

    private static final long SLOW_COMMIT_NS = 2_000_000;
    private static final double BUSY_SHARE = 0.5;

    /// The journal has the lower latency, so it wins a tie.
    private static final double MIN_GAIN = 1.1;

    private static final double CLEAR_GAIN = 1.4;
    private static final long MAX_GATHER_NS = 3_000_000;

    private static final int FIRST_PAUSE_WINDOWS = 2;
    private static final int MAX_PAUSE_WINDOWS = 128;

    private enum Phase {
        KEEPING,
        SETTLING,
        TRYING
    }

    private volatile boolean isOn;
    private volatile long gatherNs;
    private Phase phase = Phase.KEEPING;
    private double keptBytesPerNs;
    private int pausedWindows;
    private int nextPauseWindows = FIRST_PAUSE_WINDOWS;

    // The current window.
    private long beginNs;
    private long bytes;
    private long suitableBytes;
    private long busyNs;
    private int commits;

    boolean isOn() {
        return isOn;
    }

    /// How long the next group commit waits for the producers that the last one has acknowledged. Each log costs one
    /// I/O operation in each commit, and without the wait, producers settle into two groups that take turns.
    long gatherNs() {
        return gatherNs;
    }

    boolean bypassesJournal(int logs, long commitBytes) {
        return isOn && suits(logs, commitBytes);
    }

    private static boolean suits(int logs, long commitBytes) {
        return commitBytes >= Math.max(MIN_BYTES, (long) logs * MIN_BYTES_PER_LOG);
    }

    synchronized void onCommit(int logs, long commitBytes, long durationNs, long nowNs) {
        busyNs += gatherNs;
        gatherNs = logs > 1 && bypassesJournal(logs, commitBytes) ? Math.min(durationNs / 2, MAX_GATHER_NS) : 0;
        if (commits++ == 0) beginNs = nowNs - durationNs;
        bytes += commitBytes;
        if (suits(logs, commitBytes)) suitableBytes += commitBytes;
        busyNs += durationNs;
        long windowNs = nowNs - beginNs;
        if (windowNs < (phase == Phase.SETTLING ? SETTLE_NS : WINDOW_NS)) return;
        switch (phase) {
            case KEEPING -> onKept(windowNs);
            case SETTLING -> phase = Phase.TRYING;
            case TRYING -> onTried((double) bytes / windowNs);
        }
        bytes = 0;
        suitableBytes = 0;
        busyNs = 0;
        commits = 0;
    }

    private void onKept(long windowNs) {
        boolean holdsBack =
                busyNs >= BUSY_SHARE * windowNs && busyNs >= commits * SLOW_COMMIT_NS && suitableBytes > bytes / 2;
        if (!holdsBack) {
            // The load has changed, so what was learned about it no longer holds.
            if (isOn) nextPauseWindows = FIRST_PAUSE_WINDOWS;
            pausedWindows = isOn ? 0 : Math.max(0, pausedWindows - 1);
            isOn = false;
        } else if (pausedWindows > 0) pausedWindows--;
        else {
            keptBytesPerNs = (double) bytes / windowNs;
            isOn = !isOn;
            phase = Phase.SETTLING;
        }
    }

    private void onTried(double bytesPerNs) {
        boolean wasOn = !isOn;
        double gain = isOn ? bytesPerNs / keptBytesPerNs : keptBytesPerNs / bytesPerNs;
        isOn = gain >= MIN_GAIN;
        nextPauseWindows = isOn == wasOn ? Math.min(2 * nextPauseWindows, MAX_PAUSE_WINDOWS) : FIRST_PAUSE_WINDOWS;
        // Trying the journal halves the throughput for a moment, so a clear result is checked rarely.
        if (gain >= CLEAR_GAIN) nextPauseWindows = MAX_PAUSE_WINDOWS;
        pausedWindows = nextPauseWindows;
        phase = Phase.KEEPING;
    }
}
