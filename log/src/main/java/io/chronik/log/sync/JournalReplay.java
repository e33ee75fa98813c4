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
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Puts what was journaled last into the logs' files again: the rounds whose files need not be synced yet, in their
/// order. Where a file has the bytes already nothing changes; a file that is gone was deleted after it was synced.
public final class JournalReplay {
    private static final Logger LOG = LoggerFactory.getLogger(JournalReplay.class);

    private final Disk disk;
    private final DiskFile journal;
    private final boolean syncs;
    private final long sizeBytes;

    /// Takes the largest round. First it shows the journal from `windowAt` on, then what is to be written.
    private final ByteBuffer window;

    private long windowAt;

    /// A whole round, and where it begins.
    private record Found(long at, JournalRecord round) {}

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
        this.window = ByteBuffer.allocateDirect((int) Math.min(sizeBytes, CommitJournal.MAX_ROUND_BYTES))
                .limit(0);
    }

    /// Before any log of the directory is opened. The files that were written are synced one by one, or left to a sync
    /// of the whole file system. Returns the [#lastSequence].
    public static long run(Disk disk, Path path, Path partitions, boolean syncs) throws IOException {
        if (!disk.exists(path)) return 0;
        try (DiskFile journal = disk.open(path, false)) {
            JournalReplay replay = new JournalReplay(disk, journal, syncs);
            List<Found> rounds = replay.rounds();
            replay.replay(needed(rounds), partitions);
            return lastSequence(rounds);
        }
    }

    /// 0 when the file holds no round.
    static long lastSequence(Disk disk, Path path) throws IOException {
        try (DiskFile journal = disk.open(path, false)) {
            return lastSequence(new JournalReplay(disk, journal, false).rounds());
        }
    }

    private static long lastSequence(List<Found> rounds) {
        return rounds.isEmpty() ? 0 : rounds.getLast().round.sequence();
    }

    private void replay(List<Found> rounds, Path partitions) throws IOException {
        Map<Target, List<Piece>> pieces = new LinkedHashMap<>();
        for (Found found : rounds) {
            for (Entry entry : found.round.entries()) {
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
                    .addKeyValue("rounds", rounds.size())
                    .addKeyValue("files", files)
                    .log("commit journal replayed");
        }
    }

    /// Pieces that follow each other go with one write.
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

    /// Whether it fits behind what the window has for `position` of its file.
    private boolean continues(Piece piece, int position) {
        return piece.position == position + window.limit() && piece.bytes <= window.capacity() - window.limit();
    }

    /// Behind what the window has.
    private void read(long at, int bytes) throws IOException {
        if (journal.read(window.limit(window.limit() + bytes), at) < bytes)
            throw new IOException("journal became shorter");
    }

    /// Ascending by sequence.
    private List<Found> rounds() throws IOException {
        List<Found> rounds = new ArrayList<>();
        for (long at = 0; at <= sizeBytes - JournalRecord.PAGE_BYTES; ) {
            int claimed = JournalRecord.claimedBytes(bytesAt(at, JournalRecord.PAGE_BYTES));
            boolean possible = claimed > 0 && at + claimed <= sizeBytes && claimed <= window.capacity();
            Optional<JournalRecord> round = possible ? JournalRecord.parse(bytesAt(at, claimed)) : Optional.empty();
            if (round.isPresent()) rounds.add(new Found(at, round.get()));
            at += round.isPresent() ? claimed : JournalRecord.PAGE_BYTES;
        }
        rounds.sort(Comparator.comparingLong(found -> found.round.sequence()));
        return rounds;
    }

    /// `at` does not go back from call to call.
    private ByteBuffer bytesAt(long at, int count) throws IOException {
        if (at + count > windowAt + window.limit()) {
            windowAt = at;
            window.limit(0);
            read(at, (int) Math.min(window.capacity(), sizeBytes - at));
        }
        return window.slice((int) (at - windowAt), count);
    }

    /// Those that the newest round says are needed. What else is there is left from a turn before: the reset behind it
    /// may be overwritten already.
    private static List<Found> needed(List<Found> rounds) {
        if (rounds.isEmpty()) return rounds;
        JournalRecord newest = rounds.getLast().round;
        List<Found> needed = rounds.stream()
                .filter(found -> found.round.session() == newest.session())
                .filter(found -> found.round.sequence() >= newest.neededFrom())
                .toList();
        long missing = newest.sequence() - newest.neededFrom() + 1 - needed.size();
        if (missing > 0) {
            LOG.atError()
                    .addKeyValue("missing", missing)
                    .addKeyValue("from", newest.neededFrom())
                    .addKeyValue("to", newest.sequence())
                    .log("commit journal damaged: what the missing rounds held may be lost");
        }
        return needed;
    }
}
