package io.chronik.log.file;

/// Which logs get a [DirectTail], and what all tails of a directory may take.
///
/// @param blockBytes what direct writes are aligned to
/// @param chunkBytes memory is taken in pieces of so many, a multiple of that
/// @param chunks there are so many pieces
/// @param aheadBytes a file grows in steps of so many
/// @param busyBytes a log that appends so many within a second is busy
/// @param minSegmentBytes smaller segments are not worth the sync that the end of a tail takes
/// @param unreadMs so long after a read a log stays in the page cache
public record TailLimits(
        int blockBytes, int chunkBytes, int chunks, int aheadBytes, int busyBytes, int minSegmentBytes, long unreadMs) {
    private static final int CHUNK_BYTES = 128 << 10;
    private static final int CHUNKS_PER_TAIL = 4;

    /// For all tails together; 0: there are none.
    public static TailLimits of(int memoryBytes) {
        return new TailLimits(4096, CHUNK_BYTES, memoryBytes / CHUNK_BYTES, 4 << 20, 1 << 20, 32 << 20, 30_000);
    }

    int maxTails() {
        return chunks / CHUNKS_PER_TAIL;
    }

    /// So much of all tails may be in the commit journal only.
    int maxJournaledBytes() {
        return chunks * chunkBytes / 8;
    }

    /// Where the block begins that `position` is in.
    long blockOf(long position) {
        return position - position % blockBytes;
    }
}
