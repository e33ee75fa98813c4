package io.chronik.log.file;

/// Which logs get a [DirectTail], and how much all tails of a data directory may use.
///
/// @param blockBytes the alignment of direct writes
/// @param chunkBytes the unit of memory allocation, a multiple of `blockBytes`
/// @param chunks the number of chunks
/// @param aheadBytes the step in which disk space is preallocated
/// @param busyBytes a log that appends this much within a second is busy
/// @param minSegmentBytes smaller segments are not worth the extra fsync that ends a tail
/// @param unreadMs how long a log stays in the page cache after a read
public record TailLimits(
        int blockBytes, int chunkBytes, int chunks, int aheadBytes, int busyBytes, int minSegmentBytes, long unreadMs) {
    private static final int CHUNK_BYTES = 128 << 10;
    private static final int CHUNKS_PER_TAIL = 4;

    /// `memoryBytes` is for all tails together. 0 disables direct tails.
    public static TailLimits of(int memoryBytes) {
        return new TailLimits(4096, CHUNK_BYTES, memoryBytes / CHUNK_BYTES, 4 << 20, 1 << 20, 32 << 20, 30_000);
    }

    int maxTails() {
        return chunks / CHUNKS_PER_TAIL;
    }

    /// How many bytes of all tails may be durable only in the commit journal before they are written out.
    int maxJournaledBytes() {
        return chunks * chunkBytes / 8;
    }

    /// The start of the block that contains `position`.
    long blockOf(long position) {
        return position - position % blockBytes;
    }
}
