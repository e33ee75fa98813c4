package io.chronik.log.sync;

/// Decides whether a group commit is small enough that the [CommitJournal] is faster than fsyncing the segment
/// files, although it writes the bytes twice. Runs on the syncer thread.
final class JournalPolicy {
    /// Fsyncing one more file, with its inode, takes about as long as journaling this many bytes.
    private static final int BYTES_PER_LOG = 50 << 10;

    /// Fsyncing through the page cache takes at least as long as journaling this many bytes, however few logs there
    /// are.
    private static final int CACHED_BYTES = 256 << 10;

    /// The minimum for logs that use direct I/O.
    private static final int DIRECT_BYTES = 96 << 10;

    /// More data accumulates during a large group commit, so the limits are doubled for the next one.
    private boolean lastWasLarge;

    /// Call once for each group commit, in order. `direct` means that its first log uses direct I/O.
    boolean isSmall(int logs, long bytes, boolean direct) {
        int times = lastWasLarge ? 2 : 1;
        long least = direct ? DIRECT_BYTES : (long) times * CACHED_BYTES;
        lastWasLarge = bytes > Math.max(least, (long) times * logs * BYTES_PER_LOG);
        return !lastWasLarge;
    }
}
