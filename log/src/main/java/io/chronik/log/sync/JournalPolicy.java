package io.chronik.log.sync;

/// Decides which rounds are small: those for which the [CommitJournal] is the faster way, although their bytes are
/// written twice then. One thread.
final class JournalPolicy {
    /// As long as so many bytes take, a write and an inode of one more log do.
    private static final int BYTES_PER_LOG = 50 << 10;

    /// However few the logs are: the way through the page cache takes as long as so many.
    private static final int CACHED_BYTES = 256 << 10;

    /// The same for the way past it.
    private static final int DIRECT_BYTES = 96 << 10;

    /// So much has gathered meanwhile that the next round may be twice as large and still be small.
    private boolean lastWasLarge;

    /// Of each round in turn. `direct`: all of its logs are written past the page cache.
    boolean isSmall(int logs, long bytes, boolean direct) {
        int times = lastWasLarge ? 2 : 1;
        long least = direct ? DIRECT_BYTES : (long) times * CACHED_BYTES;
        lastWasLarge = bytes > Math.max(least, (long) times * logs * BYTES_PER_LOG);
        return !lastWasLarge;
    }
}
