package io.chronik.log.sync;

import io.chronik.log.disk.Disk;
import io.chronik.log.disk.Disk.DiskFile;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.sync.JournalRecord.Entry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// After a crash, copies the journaled bytes back into the segment files. It replays, in order, the records whose
/// files may not have been fsynced. Replay is idempotent, so a crash during it is harmless. A missing file is
/// skipped, because its segment has been deleted.
public final class JournalReplay {
    private static final Logger LOG = LoggerFactory.getLogger(JournalReplay.class);

    private final Disk disk;
    private final DiskFile journal;
    private final boolean syncs;
    private final long sizeBytes;

    /// Large enough for the largest record. It first holds the journal from `windowAt` on, and later the bytes to
    /// write.
    private final ByteBuffer window;

    private long windowAt;

    /// The records with a wrong checksum. Most are partly overwritten, and no longer needed.
    private final List<Found> corrupt = new ArrayList<>();

    /// Where a journal ends: its highest sequence number, and the position of a page that replay does not need.
    public record End(long lastSequence, long freePosition) {
        static final End EMPTY = new End(0, 0);
    }

    /// A valid record and its position in the journal.
    private record Found(long at, JournalRecord record) {}

    private record Target(Uuid topicId, int partition, long segmentBase) {
        Path fileIn(Path partitions) {
            return PartitionDirectory.segment(
                    partitions.resolve(PartitionDirectory.name(topicId, partition)),
                    segmentBase,
                    PartitionDirectory.LOG_SUFFIX);
        }
    }

    private record Piece(long at, int position, int bytes) {}

    private JournalReplay(Disk disk, DiskFile journal, boolean syncs) throws IOException {
        this.disk = disk;
        this.journal = journal;
        this.syncs = syncs;
        this.sizeBytes = journal.size();
        this.window = ByteBuffer.allocateDirect((int) Math.min(sizeBytes, CommitJournal.MAX_RECORD_BYTES))
                .limit(0);
    }

    /// Call before any log of the directory is opened. With `syncs`, each written file is fsynced; otherwise the
    /// caller must sync the file system.
    public static End run(Disk disk, Path path, Path partitions, boolean syncs) throws IOException {
        if (!disk.exists(path)) return End.EMPTY;
        try (DiskFile journal = disk.open(path, false)) {
            JournalReplay replay = new JournalReplay(disk, journal, syncs);
            List<Found> records = replay.records();
            if (!records.isEmpty()) replay.run(records, partitions);
            return replay.end(records);
        }
    }

    static End end(Disk disk, Path path) throws IOException {
        try (DiskFile journal = disk.open(path, false)) {
            JournalReplay replay = new JournalReplay(disk, journal, false);
            return replay.end(replay.records());
        }
    }

    /// Reads the journal once, without needing write permission. `onFound` gets each valid record with its bytes,
    /// which are valid only during the call. Returns the records, sorted by sequence number.
    static List<JournalRecord> scan(Disk disk, Path path, BiConsumer<JournalRecord, ByteBuffer> onFound)
            throws IOException {
        try (DiskFile journal = disk.openToRead(path)) {
            return new JournalReplay(disk, journal, false)
                    .records(onFound).stream().map(Found::record).toList();
        }
    }

    /// The page after the newest record is free, because a record that ends its half does not need the other one.
    private End end(List<Found> records) {
        if (records.isEmpty()) return End.EMPTY;
        Found newest = records.getLast();
        long nextPage = Math.ceilDiv(newest.at + newest.record.sizeBytes(), Disk.PAGE_BYTES) * Disk.PAGE_BYTES;
        return new End(newest.record.sequence(), nextPage + Disk.PAGE_BYTES <= sizeBytes ? nextPage : 0);
    }

    private void replay(List<Found> records, Path partitions) throws IOException {
        Map<Target, List<Piece>> pieces = new LinkedHashMap<>();
        for (Found found : records) {
            for (Entry entry : found.record.entries()) {
                pieces.computeIfAbsent(
                                new Target(entry.topicId(), entry.partition(), entry.segmentBase()),
                                _ -> new ArrayList<>())
                        .add(new Piece(found.at + entry.dataAt(), entry.position(), entry.bytes()));
            }
        }
        int files = 0;
        for (Map.Entry<Target, List<Piece>> ofFile : pieces.entrySet()) {
            Path file = ofFile.getKey().fileIn(partitions);
            if (!disk.exists(file)) continue;
            write(file, ofFile.getValue());
            files++;
        }
        if (files > 0) {
            LOG.atInfo()
                    .addKeyValue("groupCommits", records.size())
                    .addKeyValue("files", files)
                    .log("commit journal replayed");
        }
    }

    /// Adjacent pieces are written with one call.
    private void write(Path path, List<Piece> pieces) throws IOException {
        try (DiskFile file = disk.open(path, false)) {
            for (int next = 0; next < pieces.size(); ) {
                int position = pieces.get(next).position;
                window.limit(0);
                do {
                    Piece piece = pieces.get(next++);
                    read(piece.at, piece.bytes);
                } while (next < pieces.size() && continues(pieces.get(next), position));
                file.write(window.flip(), position);
            }
            if (syncs) file.sync();
        }
    }

    /// Whether `piece` directly follows the bytes in the window, which start at `position` of their file, and fits.
    private boolean continues(Piece piece, int position) {
        return piece.position == position + window.limit() && piece.bytes <= window.capacity() - window.limit();
    }

    /// Appends bytes of the journal to the window.
    private void read(long at, int bytes) throws IOException {
        if (journal.read(window.limit(window.limit() + bytes), at) < bytes)
            throw new IOException("the commit journal became shorter during replay");
    }

    /// All valid records, sorted by sequence number.
    private List<Found> records() throws IOException {
        return records((_, _) -> {});
    }

    private List<Found> records(BiConsumer<JournalRecord, ByteBuffer> onFound) throws IOException {
        List<Found> records = new ArrayList<>();
        for (long at = 0; at <= sizeBytes - Disk.SECTOR_BYTES; ) {
            int claimed = JournalRecord.claimedBytes(window, load(at, Disk.SECTOR_BYTES), at);
            boolean possible = claimed > 0 && at + claimed <= sizeBytes && claimed <= window.capacity();
            Optional<JournalRecord> record =
                    possible ? JournalRecord.parse(window.slice(load(at, claimed), claimed), at) : Optional.empty();
            if (record.isPresent()) {
                records.add(new Found(at, record.get()));
                onFound.accept(record.get(), window.slice(load(at, claimed), claimed));
            } else if (possible) {
                JournalRecord claim = JournalRecord.parseUnchecked(window.slice(load(at, claimed), claimed))
                        .orElse(null);
                if (claim != null) corrupt.add(new Found(at, claim));
            }
            at += record.isPresent() ? claimed : Disk.SECTOR_BYTES;
        }
        records.sort(Comparator.comparingLong(found -> found.record.sequence()));
        return records;
    }

    /// Loads `count` bytes of the journal from `at` on, and returns their index in the window. `at` must not
    /// decrease from call to call.
    private int load(long at, int count) throws IOException {
        if (at + count > windowAt + window.limit()) {
            windowAt = at;
            window.limit(0);
            read(at, (int) Math.min(window.capacity(), sizeBytes - at));
        }
        return (int) (at - windowAt);
    }

    /// Replays the records that the newest one declares necessary. Any others are left from an earlier pass over the
    /// half, and the reset that invalidated them may already be overwritten.
    private void run(List<Found> records, Path partitions) throws IOException {
        JournalRecord newest = records.getLast().record;
        long endSequence = endSequence(records);
        Predicate<Found> isNeeded = found -> newest.needs(found.record) && found.record.sequence() < endSequence;
        List<Found> needed = records.stream().filter(isNeeded).toList();
        replay(needed, partitions);
        long missing = endSequence - newest.neededFrom() - needed.size();
        if (missing <= 0) return;
        LOG.atError()
                .addKeyValue("missing", missing)
                .addKeyValue("from", newest.neededFrom())
                .addKeyValue("to", endSequence - 1)
                .log("commit journal damaged: the records of the missing group commits may be lost");
        recordGaps(needed, corrupt.stream().filter(isNeeded).toList(), partitions);
    }

    /// The first record that the crash has torn. Neither it nor a later one was acknowledged. Any earlier record was
    /// durable, so a missing one is damage.
    private static long endSequence(List<Found> records) {
        JournalRecord newest = records.getLast().record;
        long sequence = newest.sequence() - newest.unfinished();
        for (Found found : records) if (newest.needs(found.record) && found.record.sequence() == sequence) sequence++;
        return sequence;
    }

    private void recordGaps(List<Found> needed, List<Found> damaged, Path partitions) throws IOException {
        Map<Path, JournalGap> gaps = new TreeMap<>();
        for (Found found : needed) addTo(gaps, found, true, partitions);
        for (Found found : damaged) addTo(gaps, found, false, partitions);
        for (var gap : gaps.entrySet()) gap.getValue().write(disk, gap.getKey());
    }

    private void addTo(Map<Path, JournalGap> gaps, Found found, boolean intact, Path partitions) throws IOException {
        for (Entry entry : found.record.entries()) {
            Path directory = partitions.resolve(PartitionDirectory.name(entry.topicId(), entry.partition()));
            if (!disk.exists(directory)) continue;
            JournalGap gap = gaps.get(directory);
            if (gap == null) gap = JournalGap.read(disk, directory);
            window.limit(0);
            read(found.at + entry.dataAt(), entry.bytes());
            gap.add(window, intact);
            gaps.put(directory, gap);
        }
    }
}
