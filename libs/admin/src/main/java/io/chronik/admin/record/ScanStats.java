package io.chronik.admin.record;

/// What a search has read so far.
final class ScanStats {
    long records;

    /// The bytes after decompression.
    long bytes;

    /// An estimate of the heap that the matches occupy.
    long matchBytes;

    /// The number of records skipped for exceeding [BatchDecoder#MAX_RECORD_BYTES].
    int tooLarge;
}
