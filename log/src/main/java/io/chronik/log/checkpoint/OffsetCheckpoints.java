package io.chronik.log.checkpoint;

import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.disk.CheckpointFile.Sync;
import io.chronik.log.disk.Disk;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.segment.LogFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// A log's small checkpoint files: its start offset, its cleaner offset and its leader epochs.
public record OffsetCheckpoints(Disk disk, PartitionDirectory directory) {
    public static final String START_OFFSET = "log-start-offset-checkpoint";
    public static final String CLEAN_END = "cleaner-offset-checkpoint";
    public static final String LEADER_EPOCHS = "leader-epoch-checkpoint";
    private static final String VERSION = "0";
    private static final String WITH_CONFIRMED_OFFSET = "1";

    public static OffsetCheckpoints of(LogFiles files) {
        return new OffsetCheckpoints(files.disk(), files.directory());
    }

    /// Durable when it returns, because no other file records what was deleted.
    public void writeStart(LogStart start) throws IOException {
        directory.create();
        file(START_OFFSET).write(lines(start), Sync.BEFORE_RENAME);
        directory.sync();
    }

    /// The version, the confirmed offset if it differs, and the start offset. Older releases read only the last line.
    private static List<String> lines(LogStart start) {
        return start.isConfirmed()
                ? lines(start.offset())
                : List.of(WITH_CONFIRMED_OFFSET, Long.toString(start.confirmedOffset()), Long.toString(start.offset()));
    }

    private static List<String> lines(long offset) {
        return List.of(VERSION, Long.toString(offset));
    }

    public Optional<LogStart> readStart() throws IOException {
        return file(START_OFFSET)
                .read()
                .map(lines -> new LogStart(Long.parseLong(lines.getLast()), Long.parseLong(lines.get(1))));
    }

    /// The log has been compacted below `offset`, so offsets may be missing there. Losing this file costs one more
    /// compaction pass.
    public void writeCleanEnd(long offset) throws IOException {
        file(CLEAN_END).write(lines(offset), Sync.LATER);
    }

    public OptionalLong readCleanEnd() throws IOException {
        Optional<List<String>> lines = file(CLEAN_END).read();
        return lines.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(Long.parseLong(lines.get().getLast()));
    }

    /// Kafka's format (version, count, and one `epoch startOffset` line per epoch), followed by a CRC line.
    public void writeEpochs(LeaderEpochHistory epochs, Sync sync) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add(VERSION);
        lines.add(Integer.toString(epochs.starts().size()));
        for (LeaderEpochHistory.Start start : epochs.starts()) lines.add(start.epoch() + " " + start.startOffset());
        file(LEADER_EPOCHS).write(lines, sync);
    }

    public Optional<LeaderEpochHistory> readEpochs() throws IOException {
        Optional<List<String>> lines = file(LEADER_EPOCHS).read();
        if (lines.isEmpty()) return Optional.empty();
        List<LeaderEpochHistory.Start> starts = new ArrayList<>();
        for (String line : lines.get().subList(2, lines.get().size())) {
            String[] words = line.split(" ", -1);
            starts.add(new LeaderEpochHistory.Start(Integer.parseInt(words[0]), Long.parseLong(words[1])));
        }
        return Optional.of(new LeaderEpochHistory(starts));
    }

    /// Rewrites the files that do not have these values on the disk.
    public void heal(LogStart start, long cleanEndOffset) throws IOException {
        if (!holds(START_OFFSET, lines(start))) writeStart(start);
        if (disk.exists(directory.file(CLEAN_END)) && !holds(CLEAN_END, lines(cleanEndOffset)))
            writeCleanEnd(cleanEndOffset);
    }

    private boolean holds(String name, List<String> expected) {
        try {
            if (!disk.exists(directory.file(name))) return expected.equals(lines(0));
            directory.dropCached(directory.file(name));
            return file(name).read().equals(Optional.of(expected));
        } catch (IOException unreadable) {
            return false;
        }
    }

    private CheckpointFile file(String name) {
        return new CheckpointFile(disk, directory.file(name));
    }
}
