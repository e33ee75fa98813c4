package io.chronik.log.file;

import org.jspecify.annotations.Nullable;

/// A dense index of the newest batches of the active segment, so that a read at the end of the log finds its
/// position without disk access. It is a chain of small append-only chunks, from which the oldest is dropped. The
/// log's lane appends to it and any thread reads it.
public final class RecentBatches {
    private static final int CHUNK_BATCHES = 64;
    private static final int MAX_CHUNKS = 16;
    private static final int CHUNK_BYTES = CHUNK_BATCHES * Long.BYTES + 48;

    /// One long per batch: its base offset relative to the segment, and its position. An entry is written before
    /// `count` includes it.
    private final long[] entries;

    private final long firstEntry;
    private volatile int count;
    private volatile @Nullable RecentBatches previous;
    /// The length of the chain while this chunk is the newest. Used only by the log's lane.
    private int chunks;

    private RecentBatches(int capacity, long firstEntry, @Nullable RecentBatches previous) {
        this.firstEntry = firstEntry;
        this.entries = new long[capacity];
        this.previous = previous;
        this.chunks = previous == null ? 1 : Math.min(MAX_CHUNKS, previous.chunks + 1);
    }

    /// Adds a batch after `newest`, and returns the chunk that is now the newest.
    static RecentBatches append(@Nullable RecentBatches newest, int relativeOffset, int position) {
        long entry = (long) relativeOffset << 32 | position;
        RecentBatches target = newest == null ? new RecentBatches(CHUNK_BATCHES / 8, entry, null) : newest;
        if (target.count == target.entries.length) target = new RecentBatches(CHUNK_BATCHES, entry, cut(target));
        int at = target.count;
        target.entries[at] = entry;
        target.count = at + 1;
        return target;
    }

    public static int sizeBytes(@Nullable RecentBatches newest) {
        return newest == null ? 0 : newest.chunks * CHUNK_BYTES;
    }

    /// Drops all but two chunks, which is enough for consumers that are caught up.
    public static void shorten(@Nullable RecentBatches newest) {
        RecentBatches second = newest == null ? null : newest.previous;
        if (newest == null || second == null || newest.chunks == 2) return;
        second.previous = null;
        newest.chunks = 2;
    }

    private static RecentBatches cut(RecentBatches newest) {
        RecentBatches last = newest;
        for (int i = 2; i < MAX_CHUNKS; i++) {
            RecentBatches older = last.previous;
            if (older == null) return newest;
            last = older;
        }
        last.previous = null;
        return newest;
    }

    /// Finds the batch that contains the offset. Returns its relative base offset in the upper 32 bits and its
    /// position in the lower, or -1 if the batch is too old.
    public static long find(@Nullable RecentBatches newest, long relativeOffset) {
        long key = relativeOffset << 32 | Integer.MAX_VALUE;
        for (RecentBatches chunk = newest; chunk != null; chunk = chunk.previous) {
            if (chunk.firstEntry > key) continue;
            // From the end, because most readers are at one of the last batches.
            for (int i = chunk.count - 1; i >= 0; i--) if (chunk.entries[i] <= key) return chunk.entries[i];
        }
        return -1;
    }

    /// The position in a result of [#find].
    public static int positionOf(long found) {
        return (int) found;
    }

    /// The greatest batch position that is not above `position`, or -1 if that batch is too old.
    public static int floorPosition(@Nullable RecentBatches newest, int position) {
        for (RecentBatches chunk = newest; chunk != null; chunk = chunk.previous) {
            int low = 0;
            int high = chunk.count;
            if (high == 0 || (int) chunk.entries[0] > position) continue;
            while (low < high) {
                int middle = (low + high) >>> 1;
                if ((int) chunk.entries[middle] <= position) low = middle + 1;
                else high = middle;
            }
            return (int) chunk.entries[low - 1];
        }
        return -1;
    }
}
