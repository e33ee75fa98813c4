package io.chronik.log.checkpoint;

import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.disk.Disk;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.Segment.Metadata;
import io.chronik.log.segment.SegmentIndex;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Where recovery starts. Everything below the recovery point was durable when the checkpoint was written. The last
/// segment's metadata describes it only up to the recovery point. `producersKept` says whether a producer snapshot
/// belongs to the checkpoint. `startOffset` and `lastEpoch` repeat what other files say, in case one of those is
/// lost or older. Either can be [#UNKNOWN].
public record LogCheckpoint(
        long recoveryPoint,
        boolean producersKept,
        long startOffset,
        int lastEpoch,
        List<Metadata> segments,
        List<DamagedRange> damage) {
    public static final int UNKNOWN = -1;
    private static final List<DamagedRange.Cause> CAUSES = List.of(DamagedRange.Cause.values());

    public static final String FILE = "recovery-point-checkpoint";

    /// Written at a clean shutdown for a log that [ClosedLogs] did not accept. It is not fsynced, so it has its own
    /// name and cannot destroy the durable checkpoint.
    public static final String UNSYNCED_FILE = "recovery-point-checkpoint.closed";

    private static final String VERSION = "version 1";

    public LogCheckpoint {
        segments = List.copyOf(segments);
        damage = List.copyOf(damage);
    }

    /// False if `epochs` are older than this checkpoint.
    public boolean isCoveredBy(LeaderEpochHistory epochs) {
        return epochs.lastEpoch() >= lastEpoch;
    }

    public void write(Disk disk, PartitionDirectory directory, CheckpointFile.Sync sync) throws IOException {
        List<String> lines = lines();
        lines.set(0, lines.getFirst() + " " + directory.owner());
        lines.addFirst(VERSION);
        boolean synced = sync == CheckpointFile.Sync.BEFORE_RENAME;
        new CheckpointFile(disk, directory.file(synced ? FILE : UNSYNCED_FILE)).write(lines, sync);
        if (synced) disk.delete(directory.file(UNSYNCED_FILE));
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("recoveryPoint " + recoveryPoint + " " + producersKept + " " + startOffset + " " + lastEpoch);
        for (Metadata metadata : segments) lines.add(line(metadata));
        for (DamagedRange range : damage) lines.add(line(range));
        return lines;
    }

    public static String line(Metadata metadata) {
        SegmentIndex.Seal index = metadata.index();
        return words(
                "segment",
                metadata.baseOffset(),
                metadata.sizeBytes(),
                metadata.nextOffset(),
                metadata.createdMs(),
                metadata.firstTimestamp(),
                metadata.maxTimestamp(),
                metadata.maxTimestampOffset(),
                index.offsetEntries(),
                index.offsetCrc(),
                index.timeEntries(),
                index.timeCrc(),
                metadata.untimedMs(),
                index.abortedEntries(),
                index.abortedCrc());
    }

    private static String line(DamagedRange range) {
        return words(
                "damage",
                range.segmentBaseOffset(),
                range.fromPosition(),
                range.toPosition(),
                range.fromOffset(),
                range.toOffset(),
                range.unseen() ? 1 : 0,
                CAUSES.indexOf(range.cause()));
    }

    private static String words(String kind, long... values) {
        StringBuilder line = new StringBuilder(kind);
        for (long value : values) line.append(' ').append(value);
        return line.toString();
    }

    /// Reads the checkpoint with the highest recovery point.
    public static Optional<LogCheckpoint> read(Disk disk, PartitionDirectory directory) throws IOException {
        Optional<LogCheckpoint> synced = read(disk, directory, FILE);
        Optional<LogCheckpoint> unsynced = read(disk, directory, UNSYNCED_FILE);
        if (synced.isEmpty() || unsynced.isEmpty()) return unsynced.or(() -> synced);
        return unsynced.get().recoveryPoint >= synced.get().recoveryPoint ? unsynced : synced;
    }

    private static Optional<LogCheckpoint> read(Disk disk, PartitionDirectory directory, String name)
            throws IOException {
        Optional<List<String>> lines = new CheckpointFile(disk, directory.file(name)).read();
        if (lines.isEmpty() || !lines.get().getFirst().equals(VERSION)) return Optional.empty();
        String[] head = lines.get().get(1).split(" ", -1);
        if (head.length > 5 && !directory.isOwnedBy(head[5])) return Optional.empty();
        return Optional.of(parse(lines.get().subList(1, lines.get().size())));
    }

    public static LogCheckpoint parse(List<String> lines) {
        String[] head = lines.getFirst().split(" ", -1);
        List<Metadata> segments = new ArrayList<>();
        List<DamagedRange> damage = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            String[] words = line.split(" ", -1);
            if (words[0].equals("segment")) segments.add(metadata(words));
            else damage.add(damagedRange(words));
        }
        return new LogCheckpoint(
                Long.parseLong(head[1]),
                Boolean.parseBoolean(head[2]),
                head.length > 4 ? Long.parseLong(head[3]) : UNKNOWN,
                head.length > 4 ? Integer.parseInt(head[4]) : UNKNOWN,
                segments,
                damage);
    }

    /// Checkpoints of older versions may lack `untimedMs` and the transaction index.
    public static Metadata metadata(String[] words) {
        return new Metadata(
                Long.parseLong(words[1]),
                Integer.parseInt(words[2]),
                Long.parseLong(words[3]),
                Long.parseLong(words[4]),
                Long.parseLong(words[5]),
                Long.parseLong(words[6]),
                Long.parseLong(words[7]),
                words.length > 12 ? Long.parseLong(words[12]) : -1,
                new SegmentIndex.Seal(
                        Integer.parseInt(words[8]),
                        Integer.parseInt(words[9]),
                        Integer.parseInt(words[10]),
                        Integer.parseInt(words[11]),
                        words.length > 14 ? Integer.parseInt(words[13]) : 0,
                        words.length > 14 ? Integer.parseInt(words[14]) : 0));
    }

    private static DamagedRange damagedRange(String[] words) {
        return new DamagedRange(
                Long.parseLong(words[1]),
                Integer.parseInt(words[2]),
                Integer.parseInt(words[3]),
                Long.parseLong(words[4]),
                Long.parseLong(words[5]),
                words.length <= 7 || words[6].equals("1"),
                CAUSES.get(words.length > 7 ? Integer.parseInt(words[7]) : 0));
    }
}
