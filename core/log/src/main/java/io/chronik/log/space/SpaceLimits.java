package io.chronik.log.space;

/// The thresholds of one disk, in free bytes. A file system that reports no size has none, and is full when a write
/// fails.
///
/// @param compactedSegmentBytes the largest segment of a compacted log
/// @param tableBytes what the largest job of an Iceberg table needs, or 0 without tables
/// @param hasDeadLetters whether a share group has a dead-letter topic
/// @param internalLogs how many replicas of internal topics the disk has
public record SpaceLimits(
        long totalBytes, long compactedSegmentBytes, long tableBytes, boolean hasDeadLetters, int internalLogs) {
    private static final int RESERVE_SHARE = 32;
    private static final long MAX_RESERVE_BYTES = 64L << 20;
    private static final int LOW_SHARE = 5;
    private static final long MAX_LOW_BYTES = 2L << 30;
    private static final int JOURNAL_SHARE = 6;
    private static final int MARGIN_SHARE = 8;

    /// The default of `segment.bytes`.
    private static final long MAX_DEAD_LETTER_BYTES = 1L << 30;

    /// A block for each file that a log gets when it is first written and compacted.
    private static final long SMALL_FILES_BYTES = 10 * 4_096;

    /// With the reserve, this stays below [#heldBytes], or producers would stop before any hold yields.
    private static final int SMALL_FILES_SHARE = 20;

    public SpaceLimits(long totalBytes, long compactedSegmentBytes) {
        this(totalBytes, compactedSegmentBytes, 0, false, 0);
    }

    /// The reserve for internal topics, the metadata and checkpoints.
    public long reserveBytes() {
        return Math.min(MAX_RESERVE_BYTES, totalBytes / RESERVE_SHARE);
    }

    /// A log rolls its segments at this size at the latest, because they are compacted, repaired and deleted whole.
    public long maxSegmentBytes() {
        return totalBytes == 0 ? Long.MAX_VALUE : totalBytes / RESERVE_SHARE;
    }

    /// The commit journal is never given back, so it is not for a small disk.
    public long maxJournalBytes() {
        return totalBytes == 0 ? Long.MAX_VALUE : totalBytes / JOURNAL_SHARE;
    }

    /// What `writer` leaves, beside the reserve, for the work that frees a disk: a compaction's output, a table's
    /// job, or the dead letters that release one segment of failed jobs.
    long workBytes(Writer writer) {
        long bytes = totalBytes == 0 ? 0 : Math.max(Math.min(compactedSegmentBytes, maxSegmentBytes()), tableBytes);
        long letterBytes = totalBytes == 0 || !hasDeadLetters ? 0 : Math.min(MAX_DEAD_LETTER_BYTES, maxSegmentBytes());
        return switch (writer) {
            case COMPACTION, INTERNAL -> 0;
            case UNBLOCKING -> bytes / 2;
            case RECORDS, BACKGROUND, SEARCH_INDEX, CACHE ->
                Math.max(Math.max(bytes, bytes / 2 + letterBytes), smallFilesBytes());
        };
    }

    /// On a small disk, the files of many internal partitions alone would take the whole reserve.
    private long smallFilesBytes() {
        return Math.clamp(internalLogs * SMALL_FILES_BYTES - reserveBytes() / 4, 0, totalBytes / SMALL_FILES_SHARE);
    }

    /// What `writer` must leave free.
    public long floorBytes(Writer writer) {
        return switch (writer) {
            case COMPACTION -> reserveBytes() / 4;
            case INTERNAL -> reserveBytes() / 2;
            case UNBLOCKING -> workBytes(writer) + reserveBytes() * 3 / 4;
            case RECORDS -> workBytes(writer) + reserveBytes();
            case BACKGROUND -> workBytes(writer) + 2 * reserveBytes();
            case SEARCH_INDEX, CACHE -> withMargin(lowBytes());
        };
    }

    /// What was given up for a mark grows again only above this, so that it is not rebuilt and deleted in turns.
    static long withMargin(long markBytes) {
        return markBytes + Math.min(markBytes / MARGIN_SHARE, Long.MAX_VALUE - markBytes);
    }

    /// Just before background work stops.
    public long lastResortBytes() {
        return floorBytes(Writer.BACKGROUND) + reserveBytes();
    }

    /// The mark of the caches, and by default of the trash.
    public long lowBytes() {
        return Math.max(lastResortBytes(), Math.min(MAX_LOW_BYTES, totalBytes / LOW_SHARE));
    }

    /// The mark of what goes early because nobody misses it.
    public long fillingBytes() {
        return totalBytes / 4;
    }

    /// The mark of held records. They must also take this much, or giving them up would not help.
    public long heldBytes() {
        return totalBytes / 10;
    }
}
