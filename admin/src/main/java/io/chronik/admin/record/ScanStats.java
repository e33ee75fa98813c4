package io.chronik.admin.record;

/// What a search has read so far.
final class ScanStats {
    long records;

    /// Unpacked.
    long bytes;

    /// An estimate of the heap that the matches occupy.
    long matchBytes;

    /// Batches that were passed over: see [ChunkReader#MAX_UNPACKED_BYTES].
    int tooLarge;
}
