package io.chronik.log.disk;

import java.util.BitSet;

/// Tells overwrites from writes that may allocate blocks. The size of a file does not, because a sparse copy has
/// holes. So a sector counts as allocated only once it has been written since the file was opened. Thread-safe.
final class WrittenSectors {
    private final BitSet written = new BitSet();
    private long changes;
    private long syncedChanges;

    /// Call when the write of [from, to) has ended.
    synchronized void onWritten(long from, long to) {
        int first = Math.toIntExact(from / Disk.SECTOR_BYTES);
        int end = Math.toIntExact(Math.ceilDiv(to, Disk.SECTOR_BYTES));
        // `nextClearBit` would search to the end of a file that is written completely.
        if (written.get(first, end).cardinality() == end - first) return;
        written.set(first, end);
        changes++;
    }

    synchronized void onTruncated() {
        written.clear();
        changes++;
    }

    /// How often the file's blocks may have changed. Read it before an fsync, and pass it to the other methods.
    synchronized long changes() {
        return changes;
    }

    synchronized boolean isSynced(long changes) {
        return changes <= syncedChanges;
    }

    synchronized void onSynced(long changes) {
        syncedChanges = Math.max(syncedChanges, changes);
    }
}
