package io.chronik.log.segment;

/// The offset index, time index and transaction index of one segment. All three can be rebuilt from the segment. A
/// [Seal] in the checkpoint shows whether their files are intact.
public final class SegmentIndex {
    /// The entry count and CRC-32C of each index file.
    public record Seal(
            int offsetEntries, int offsetCrc, int timeEntries, int timeCrc, int abortedEntries, int abortedCrc) {}

    record Files(IndexContent offsets, IndexContent times, IndexContent aborted) {}

    private final OffsetIndex offsets;
    private final TimeIndex times;
    private final AbortedIndex aborted;
    private final Files files;

    public SegmentIndex(long baseOffset) {
        this(new OffsetIndex(baseOffset), new TimeIndex(baseOffset), new AbortedIndex());
    }

    SegmentIndex(OffsetIndex offsets, TimeIndex times, AbortedIndex aborted) {
        this.offsets = offsets;
        this.times = times;
        this.aborted = aborted;
        this.files = new Files(
                new IndexContent(offsets::writeTo, OffsetIndex.ENTRY_BYTES),
                new IndexContent(times::writeTo, TimeIndex.ENTRY_BYTES),
                new IndexContent(aborted::writeTo, AbortedIndex.ENTRY_BYTES));
    }

    public OffsetIndex offsets() {
        return offsets;
    }

    public TimeIndex times() {
        return times;
    }

    public AbortedIndex aborted() {
        return aborted;
    }

    Files files() {
        return files;
    }

    long sizeBytes() {
        return (long) offsets.sizeBytes() + times.sizeBytes() + aborted.sizeBytes();
    }

    /// The seal of the current entries.
    synchronized Seal seal() {
        int offsetEntries = offsets.count();
        int timeEntries = times.count();
        int abortedEntries = aborted.count();
        return new Seal(
                offsetEntries,
                files.offsets.checksum(offsetEntries),
                timeEntries,
                files.times.checksum(timeEntries),
                abortedEntries,
                files.aborted.checksum(abortedEntries));
    }
}
