package io.chronik.log.sync;

import io.chronik.log.disk.Disk;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.file.StoredPartition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/// The bytes of one segment that the [CommitJournal] holds, for tools that read the files of a running or killed
/// node. The segment's file may not have them yet. Read this before the file, so that bytes which leave the journal
/// meanwhile are found in the file.
public final class JournaledBytes {
    public static final JournaledBytes NONE = new JournaledBytes();

    /// Keyed by position in the segment.
    private final NavigableMap<Long, ByteBuffer> pieces = new TreeMap<>();

    private record Piece(long position, ByteBuffer bytes) {}

    private JournaledBytes() {}

    /// What `journal` holds of the segment at `baseOffset` in the partition's `directory`. Changes no file.
    public static JournaledBytes read(Disk disk, Path journal, Path directory, long baseOffset) throws IOException {
        Optional<StoredPartition> partition = PartitionDirectory.identify(String.valueOf(directory.getFileName()));
        if (partition.isEmpty() || !disk.exists(journal)) return NONE;
        Map<JournalRecord, List<Piece>> found = new HashMap<>();
        List<JournalRecord> records = JournalReplay.scan(
                disk,
                journal,
                (record, bytes) -> found.put(record, piecesOf(record, bytes, partition.get(), baseOffset)));
        JournaledBytes result = new JournaledBytes();
        long next = -1;
        for (JournalRecord record : records) {
            if (!records.getLast().needs(record)) continue;
            // A running node may have written records into a part of the journal that was already read.
            if (next >= 0 && record.sequence() != next) break;
            next = record.sequence() + 1;
            for (Piece piece : Objects.requireNonNull(found.get(record)))
                result.pieces.put(piece.position, piece.bytes);
        }
        return result;
    }

    private static List<Piece> piecesOf(
            JournalRecord record, ByteBuffer bytes, StoredPartition partition, long baseOffset) {
        List<Piece> pieces = new ArrayList<>(0);
        for (JournalRecord.Entry entry : record.entries()) {
            if (entry.segmentBase() != baseOffset || entry.bytes() == 0) continue;
            if (!partition.equals(new StoredPartition(entry.topicId(), entry.partition()))) continue;
            byte[] copy = new byte[entry.bytes()];
            bytes.get(entry.dataAt(), copy);
            pieces.add(new Piece(entry.position(), ByteBuffer.wrap(copy)));
        }
        return pieces;
    }

    /// The position after the last journaled byte, or 0 if there is none.
    public long end() {
        return pieces.isEmpty()
                ? 0
                : pieces.lastKey() + pieces.lastEntry().getValue().limit();
    }

    /// Overwrites the journaled parts of `target`, whose index 0 is at `position` of the segment, up to its limit.
    public void copyOver(ByteBuffer target, long position) {
        long end = position + target.limit();
        long first = Objects.requireNonNullElse(pieces.floorKey(position), position);
        pieces.subMap(first, end).forEach((start, bytes) -> {
            long from = Math.max(start, position);
            int count = (int) (Math.min(start + bytes.limit(), end) - from);
            if (count > 0) target.put((int) (from - position), bytes, (int) (from - start), count);
        });
    }
}
