package io.chronik.log.sync;

/// Overrules the [JournalPolicy] on a disk whose bandwidth cannot take every byte twice, or whose IOPS cannot take a
/// write to every file (`docs/design/log.md`). No measurement tells which limit the other way would meet. So while the
/// disk holds producers back, it tries that way now and then, and keeps the faster one. Thread-safe.
final class CommitRoute {
    /// With fewer bytes for each log, rewriting each file's last block and its inode costs as much as the journal.
    private static final int MIN_BYTES_PER_LOG = 8 << 10;

    private static final int MIN_BYTES = 64 << 10;
    private static final long WINDOW_NS = 400_000_000;

    /// The time until the other way's late writes have ended, and the volume's saved allowance is spent.
    private static final long SETTLE_NS = 200_000_000;

    private static final long SLOW_COMMIT_NS = 2_000_000;

    /// A disk that writes a large group commit's files faster than this is not short of IOPS.
    private static final long SLOW_FILES_NS = 10_000_000;

    private static final double BUSY_SHARE = 0.5;

    /// The usual route wins a tie.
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

    private enum Route {
        USUAL,
        FILES,
        JOURNAL
    }

    private volatile Route route = Route.USUAL;

    /// The route before a trial.
    private Route kept = Route.USUAL;

    private volatile long gatherNs;
    private Phase phase = Phase.KEEPING;
    private double keptBytesPerNs;
    private int pausedWindows;
    private int nextPauseWindows = FIRST_PAUSE_WINDOWS;

    // The current window.
    private long beginNs;
    private long bytes;
    private long suitableBytes;
    private long journaledBytes;
    private long busyNs;
    private int commits;

    /// Whether the journal should also take large group commits.
    boolean prefersJournal() {
        return route == Route.JOURNAL;
    }

    /// How long the next group commit waits for the producers that the last one has acknowledged. Each log costs one
    /// I/O operation in each commit, and without the wait, producers settle into two groups that take turns.
    long gatherNs() {
        return gatherNs;
    }

    boolean bypassesJournal(int logs, long commitBytes) {
        return route == Route.FILES && suits(logs, commitBytes);
    }

    private static boolean suits(int logs, long commitBytes) {
        return commitBytes >= Math.max(MIN_BYTES, (long) logs * MIN_BYTES_PER_LOG);
    }

    synchronized void onCommit(int logs, long commitBytes, boolean isJournaled, long durationNs, long nowNs) {
        busyNs += gatherNs;
        gatherNs = logs > 1 && bypassesJournal(logs, commitBytes) ? Math.min(durationNs / 2, MAX_GATHER_NS) : 0;
        if (commits++ == 0) beginNs = nowNs - durationNs;
        bytes += commitBytes;
        if (isJournaled) journaledBytes += commitBytes;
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
        journaledBytes = 0;
        busyNs = 0;
        commits = 0;
    }

    private void onKept(long windowNs) {
        boolean holdsBack =
                busyNs >= BUSY_SHARE * windowNs && busyNs >= commits * SLOW_COMMIT_NS && suitableBytes > bytes / 2;
        if (!holdsBack) {
            // The load has changed, so what was learned about it no longer holds.
            if (route != Route.USUAL) nextPauseWindows = FIRST_PAUSE_WINDOWS;
            pausedWindows = route != Route.USUAL ? 0 : Math.max(0, pausedWindows - 1);
            route = Route.USUAL;
        } else if (pausedWindows > 0) pausedWindows--;
        else {
            keptBytesPerNs = (double) bytes / windowNs;
            kept = route;
            route = otherRoute();
            if (route != kept) phase = Phase.SETTLING;
        }
    }

    private Route otherRoute() {
        if (route != Route.USUAL) return Route.USUAL;
        if (journaledBytes > bytes / 2) return Route.FILES;
        return busyNs >= commits * SLOW_FILES_NS ? Route.JOURNAL : Route.USUAL;
    }

    private void onTried(double bytesPerNs) {
        boolean wasUsual = kept == Route.USUAL;
        double gain = wasUsual ? bytesPerNs / keptBytesPerNs : keptBytesPerNs / bytesPerNs;
        if (gain < MIN_GAIN) route = Route.USUAL;
        else if (!wasUsual) route = kept;
        nextPauseWindows = route == kept ? Math.min(2 * nextPauseWindows, MAX_PAUSE_WINDOWS) : FIRST_PAUSE_WINDOWS;
        // Trying the usual route can halve the throughput for a moment, so a clear result is checked rarely.
        if (gain >= CLEAR_GAIN) nextPauseWindows = MAX_PAUSE_WINDOWS;
        pausedWindows = nextPauseWindows;
        phase = Phase.KEEPING;
    }
}
