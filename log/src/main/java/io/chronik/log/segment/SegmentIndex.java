package io.chronik.log.segment;

import io.chronik.log.batch.BatchHeader;
import java.nio.ByteBuffer;

/// The offset index, time index and transaction index of one segment. All three can be rebuilt from the segment. A
/// [Seal] in the checkpoint shows whether their files are intact.
public record SegmentIndex(OffsetIndex offsets, TimeIndex times, AbortedIndex aborted) {
    /// The entry count and CRC-32C of each index file.
    public record Seal(
            int offsetEntries, int offsetCrc, int timeEntries, int timeCrc, int abortedEntries, int abortedCrc) {}

    public SegmentIndex(long baseOffset) {
        this(new OffsetIndex(baseOffset), new TimeIndex(baseOffset), new AbortedIndex());
    }

    long sizeBytes() {
        return (long) offsets.sizeBytes() + times.sizeBytes() + aborted.sizeBytes();
    }

    /// The seal of the current entries.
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
