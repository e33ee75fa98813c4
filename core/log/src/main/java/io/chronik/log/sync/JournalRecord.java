package io.chronik.log.sync;

import io.chronik.log.disk.Disk;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.apache.kafka.common.Uuid;

/// One group commit in the [CommitJournal], as it is stored: big-endian, and padded with zeros.
///
///     magic 8 | session 8 | sequence 8 | bytes 4 | parts 4 | crc32c 4    the checksum is of all the other bytes
///     needed from 8
///     unfinished 4                                                       only in the format OVERLAPPED
///     topic id 16 | partition 4 | segment 8 | position 4 | bytes 4       for each part
///     the parts' bytes, one after the other
///
/// `session` is a random number per process. `sequence` grows by one with each record, also across restarts.
/// `needed from` is the first record that still had to be replayed when this one was written: the files of all
/// earlier records are fsynced, and may have been truncated since. A record without parts only advances
/// `needed from`: to its own sequence number in a reset, or to the start of its half. `unfinished` is the number of
/// records directly before this one that were not known to be durable when it was written.
record JournalRecord(long session, long sequence, long neededFrom, int unfinished, int sizeBytes, List<Entry> entries) {
    static final int PAGE_BYTES = Disk.PAGE_BYTES;
    private static final int HEADER_BYTES = 44;
    private static final int SIZE_AT = 24;
    private static final int PARTS_AT = 28;
    private static final int CRC_AT = 32;
    private static final int NEEDED_FROM_AT = 36;
    private static final int ENTRY_BYTES = 36;
    private static final byte[] ZEROS = new byte[PAGE_BYTES];

    /// The versions of the format, which the magic tells apart. A journal may hold records of all.
    enum Format {
        /// "chronJr2": a record is whole pages.
        PAGES(0x6368_726f_6e4a_7232L, PAGE_BYTES),
        /// "chronJr3": a record is whole sectors. Its checksum also covers its position in the journal, so that a
        /// copy of a record in a user's data is not taken for one.
        SECTORS(0x6368_726f_6e4a_7233L, Disk.SECTOR_BYTES),
        /// "chronJr4": the same, with `unfinished`.
        OVERLAPPED(0x6368_726f_6e4a_7234L, Disk.SECTOR_BYTES);

        private final long magic;
        private final int alignmentBytes;

        Format(long magic, int alignmentBytes) {
            this.magic = magic;
            this.alignmentBytes = alignmentBytes;
        }

        private static Format of(long magic) {
            return magic == PAGES.magic ? PAGES : magic == OVERLAPPED.magic ? OVERLAPPED : SECTORS;
        }

        private int headerBytes() {
            return this == OVERLAPPED ? HEADER_BYTES + Integer.BYTES : HEADER_BYTES;
        }
    }

    JournalRecord {
        entries = List.copyOf(entries);
    }

    /// One part: `bytes` bytes of a segment file from `position` on. They are stored at `dataAt` in the record.
    record Entry(Uuid topicId, int partition, long segmentBase, int position, int bytes, int dataAt) {}

    /// Whether `other` has to be replayed if this is the newest record.
    boolean needs(JournalRecord other) {
        return other.session == session && other.sequence >= neededFrom;
    }

    /// The most that a record with `parts` parts and `bytes` bytes of data takes, in any format.
    static long maxSizeBytes(int parts, long bytes) {
        return Math.ceilDiv(Format.OVERLAPPED.headerBytes() + (long) parts * ENTRY_BYTES + bytes, PAGE_BYTES)
                * PAGE_BYTES;
    }

    /// Starts a record in `buffer`, discarding its content. The caller then calls [#add] for each part, appends the
    /// parts' bytes in the same order, and calls [#finish].
    static void begin(
            ByteBuffer buffer, Format format, long session, long sequence, long neededFrom, int unfinished, int parts) {
        buffer.clear();
        buffer.putLong(format.magic)
                .putLong(session)
                .putLong(sequence)
                .putInt(0)
                .putInt(parts);
        buffer.putLong(NEEDED_FROM_AT, neededFrom);
        buffer.position(HEADER_BYTES);
        if (format == Format.OVERLAPPED) buffer.putInt(unfinished);
    }

    static void add(ByteBuffer buffer, JournalPart part) {
        buffer.putLong(part.topicId().getMostSignificantBits());
        buffer.putLong(part.topicId().getLeastSignificantBits());
        buffer.putInt(part.partition()).putLong(part.segment().baseOffset());
        buffer.putInt(part.from()).putInt(part.bytes());
    }

    /// Pads the record as its format and the file require, sets its size and CRC, and flips `buffer` for writing at
    /// `position`.
    static void finish(ByteBuffer buffer, int fileAlignmentBytes, long position) {
        int alignmentBytes = Math.max(fileAlignmentBytes, Format.of(buffer.getLong(0)).alignmentBytes);
        int end = buffer.position();
        int size = Math.ceilDiv(end, alignmentBytes) * alignmentBytes;
        buffer.put(ZEROS, 0, size - end);
        buffer.flip();
        buffer.putInt(SIZE_AT, size);
        buffer.putInt(CRC_AT, checksum(buffer, size, position));
    }

    /// The size that the record at `at` of `buffer` declares, or 0 if no record starts there. `position` is that
    /// place in the journal.
    static int claimedBytes(ByteBuffer buffer, int at, long position) {
        if (buffer.limit() - at < HEADER_BYTES) return 0;
        long magic = buffer.getLong(at);
        Format format = Format.of(magic);
        if (magic != format.magic || position % format.alignmentBytes != 0) return 0;
        int size = buffer.getInt(at + SIZE_AT);
        return size > 0 && size % format.alignmentBytes == 0 ? size : 0;
    }

    /// Empty if the record at `position` of the journal is torn or corrupt. `buffer` must hold exactly the declared
    /// size.
    static Optional<JournalRecord> parse(ByteBuffer buffer, long position) {
        int size = buffer.limit();
        if (size < HEADER_BYTES || claimedBytes(buffer, 0, position) != size) return Optional.empty();
        return buffer.getInt(CRC_AT) == checksum(buffer, size, position) ? parseUnchecked(buffer) : Optional.empty();
    }

    /// What a record says that may be corrupt.
    static Optional<JournalRecord> parseUnchecked(ByteBuffer buffer) {
        int size = buffer.limit();
        int parts = buffer.getInt(PARTS_AT);
        Format format = Format.of(buffer.getLong(0));
        int headerBytes = format.headerBytes();
        if (parts < 0 || headerBytes + (long) parts * ENTRY_BYTES > size) return Optional.empty();

        List<Entry> entries = new ArrayList<>(parts);
        int dataAt = headerBytes + parts * ENTRY_BYTES;
        for (int i = 0; i < parts; i++) {
            int at = headerBytes + i * ENTRY_BYTES;
            Uuid topicId = new Uuid(buffer.getLong(at), buffer.getLong(at + 8));
            int bytes = buffer.getInt(at + 32);
            if (bytes < 0 || bytes > size - dataAt) break;
            entries.add(new Entry(
                    topicId, buffer.getInt(at + 16), buffer.getLong(at + 20), buffer.getInt(at + 28), bytes, dataAt));
            dataAt += bytes;
        }
        return Optional.of(new JournalRecord(
                buffer.getLong(8),
                buffer.getLong(16),
                buffer.getLong(NEEDED_FROM_AT),
                format == Format.OVERLAPPED ? buffer.getInt(HEADER_BYTES) : 0,
                size,
                entries));
    }

    private static int checksum(ByteBuffer buffer, int size, long position) {
        CRC32C crc = new CRC32C();
        crc.update(buffer.slice(0, CRC_AT));
        crc.update(buffer.slice(CRC_AT + 4, size - CRC_AT - 4));
        return (int) (crc.getValue() ^ (buffer.getLong(0) == Format.PAGES.magic ? 0 : position));
    }
}
