package io.chronik.log.file;

import io.chronik.log.config.LogStoreOptions;

/// What the [Tail]s of one data directory may use.
///
/// @param memoryBytes the memory of all tails together; 0 disables tails
/// @param maxTails how many files may have a tail. Each keeps one or two descriptors open.
/// @param directWrites whether busy tails are written late and with direct I/O
/// @param blockBytes the alignment of direct writes, and the smallest chunk of memory; a power of two
/// @param pieceBytes the largest chunk, and the usual size of a background write; a power of two
/// @param aheadBytes the most disk space that a tail preallocates at once
/// @param busyAppends a tail with this many appends between two sweeps is busy
/// @param minSegmentBytes smaller segments are not worth the fsync that ends a busy tail
/// @param appendsBefore the memory is allocated after this many appends, so an idle node never allocates it
public record TailLimits(
        int memoryBytes,
        int maxTails,
        boolean directWrites,
        int blockBytes,
        int pieceBytes,
        int aheadBytes,
        int busyAppends,
        int minSegmentBytes,
        int appendsBefore) {
    public static final TailLimits NONE = new TailLimits(0, 0, false, 4096, 4096, 0, 0, 0, 0);

    public static TailLimits of(LogStoreOptions options) {
        return new TailLimits(
                options.tails().memoryBytes(),
                options.maxOpenFiles() / 4,
                options.tails().directWrites(),
                4096,
                256 << 10,
                4 << 20,
                8,
                32 << 20,
                256);
    }

    /// A bound on the chunk size of one of `tails` tails. It may leave twice as much unwritten, so unused parts of
    /// chunks
    /// take at most a quarter of the memory, and unwritten bytes half.
    int shareBytes(int tails) {
        return Integer.highestOneBit(Math.max(memoryBytes / 4 / Math.max(1, tails), blockBytes));
    }

    /// The start of the block that contains `position`.
    long blockOf(long position) {
        return position & -blockBytes;
    }
}
