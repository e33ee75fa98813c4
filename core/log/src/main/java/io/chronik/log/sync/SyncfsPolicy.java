package io.chronik.log.sync;

/// Decides whether a group commit fsyncs each file or calls `syncfs` once (`docs/design/log.md`). `syncfs` is
/// cheaper from two files on, unless other programs have a lot of dirty data on the same file system, because
/// it waits for that too. After a `syncfs` that took much longer than its own files explain, it is avoided
/// for a number of group commits that doubles each time. Runs on the syncer thread.
final class SyncfsPolicy {
    static final int MIN_FILES = 2;
    private static final long TOLERATED_NS = 20_000_000;
    private static final int TOLERATED_FACTOR = 4;
    private static final long FIRST_GUESS_NS_PER_FILE = 300_000;
    private static final long MIN_BYTES_PER_SECOND = 50_000_000;
    private static final int FIRST_PAUSE_COMMITS = 8;
    private static final int MAX_PAUSE_COMMITS = 1024;

    private double nsPerFile = FIRST_GUESS_NS_PER_FILE;
    private int nextPause = FIRST_PAUSE_COMMITS;
    private int pausedCommits;

    boolean together(int files) {
        if (files < MIN_FILES) return false;
        if (pausedCommits == 0) return true;
        pausedCommits--;
        return false;
    }

    /// Fsyncing `files` files with `bytes` dirty bytes one by one took `durationNs`.
    void onEach(int files, long bytes, long durationNs) {
        double forBytes = bytes * 1e9 / MIN_BYTES_PER_SECOND;
        double each = Math.max(0, durationNs - forBytes) / files;
        nsPerFile += (each - nsPerFile) / 16;
    }

    void onTogether(int files, long bytes, long durationNs) {
        double explained = files * nsPerFile + bytes * 1e9 / MIN_BYTES_PER_SECOND;
        if (durationNs > TOLERATED_NS && durationNs > TOLERATED_FACTOR * explained) {
            pausedCommits = nextPause;
            nextPause = Math.min(2 * nextPause, MAX_PAUSE_COMMITS);
        } else {
            nextPause = Math.max(FIRST_PAUSE_COMMITS, nextPause - 1);
        }
    }
}
