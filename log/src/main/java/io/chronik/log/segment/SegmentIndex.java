package io.chronik.log.segment;

import io.chronik.log.batch.BatchHeader;
import java.nio.ByteBuffer;

/// The two sparse indexes of one segment and that of its aborted transactions, and their files: `<base>.index`,
/// `<base>.timeindex` and `<base>.txnindex`. All can be
/// rebuilt from the segment; a [Seal] kept elsewhere tells whether a file is what was written.
public record SegmentIndex(OffsetIndex offsets, TimeIndex times, AbortedIndex aborted) {
    /// How many entries the files hold, and their CRC-32C.
    public record Seal(
            int offsetEntries, int offsetCrc, int timeEntries, int timeCrc, int abortedEntries, int abortedCrc) {}

    public SegmentIndex(long baseOffset) {
        this(new OffsetIndex(baseOffset), new TimeIndex(baseOffset), new AbortedIndex());
    }

    long sizeBytes() {
        return (long) offsets.sizeBytes() + times.sizeBytes() + aborted.sizeBytes();
    }

    /// A seal of what is indexed now.
    Seal seal() {
        int offsetEntries = offsets.count();
        int timeEntries = times.count();
        int abortedEntries = aborted.count();
        ByteBuffer offsetBytes = offsetBytes(offsetEntries);
        ByteBuffer timeBytes = timeBytes(timeEntries);
        ByteBuffer abortedBytes = abortedBytes(abortedEntries);
        return new Seal(
                offsetEntries,
                BatchHeader.checksum(offsetBytes, 0, offsetBytes.limit()),
                timeEntries,
                BatchHeader.checksum(timeBytes, 0, timeBytes.limit()),
                abortedEntries,
                BatchHeader.checksum(abortedBytes, 0, abortedBytes.limit()));
    }

    ByteBuffer offsetBytes(int entries) {
        ByteBuffer bytes = ByteBuffer.allocate(entries * OffsetIndex.ENTRY_BYTES);
        offsets.writeTo(bytes, entries);
        return bytes.flip();
    }

    ByteBuffer timeBytes(int entries) {
        ByteBuffer bytes = ByteBuffer.allocate(entries * TimeIndex.ENTRY_BYTES);
        times.writeTo(bytes, entries);
        return bytes.flip();
    }

    ByteBuffer abortedBytes(int entries) {
        ByteBuffer bytes = ByteBuffer.allocate(entries * AbortedIndex.ENTRY_BYTES);
        aborted.writeTo(bytes, entries);
        return bytes.flip();
    }
}
