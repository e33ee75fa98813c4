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

/// A log's small checkpoint files: its start offset, the state of its cleaner and its leader epochs.
public record OffsetCheckpoints(Disk disk, PartitionDirectory directory) {
    public static final String START_OFFSET = "log-start-offset-checkpoint";
    public static final String CLEAN_END = "cleaner-offset-checkpoint";
    public static final String CLEANER_STATE = "cleaner-state-checkpoint";
    public static final String LEADER_EPOCHS = "leader-epoch-checkpoint";
    private static final String VERSION = "0";
    private static final String WITH_OWNER = "1";
    private static final String CLEAN_END_VERSION = "2";

    public static OffsetCheckpoints of(LogFiles files) {
        return new OffsetCheckpoints(files.disk(), files.directory());
    }

    /// Durable when it returns, because no other file records what was deleted.
    public void writeStart(LogStart start) throws IOException {
        directory.create();
        file(START_OFFSET).write(lines(start), Sync.BEFORE_RENAME);
        directory.sync();
    }

    /// Older releases wrote only the first and the last line, and read only the last.
    private List<String> lines(LogStart start) {
        return List.of(
                WITH_OWNER, Long.toString(start.confirmedOffset()), directory.owner(), Long.toString(start.offset()));
    }

    /// The file's version tells the cleaner offset from an older release's start offset. All releases read the last
    /// line.
    private static List<String> lines(long offset) {
        return List.of(CLEAN_END_VERSION, Long.toString(offset));
    }

    /// Empty if the file is missing or damaged, or was written for another partition. An older release's file does
    /// not name its partition, so no other replica deletes records on its word.
    public Optional<LogStart> readStart() throws IOException {
        List<String> lines = file(START_OFFSET).read().orElse(List.of());
        if (lines.size() == 2 && lines.getFirst().equals(VERSION))
            return Optional.of(new LogStart(Long.parseLong(lines.getLast()), 0));
        return lines.size() == 4 && directory.isOwnedBy(lines.get(2))
                ? Optional.of(new LogStart(Long.parseLong(lines.getLast()), Long.parseLong(lines.get(1))))
                : Optional.empty();
    }

    /// Writes two files, so that the loss of one is noticed. Older releases know only that of the cleaner offset.
    /// Durable after the next fsync of the directory.
    public void writeCleaner(CleanerState state) throws IOException {
        directory.create();
        file(CLEAN_END).write(lines(state.cleanEndOffset()), Sync.BEFORE_RENAME);
        file(CLEANER_STATE).write(lines(state), Sync.BEFORE_RENAME);
    }

    private List<String> lines(CleanerState state) {
        return List.of(WITH_OWNER, directory.owner(), String.join(" ", state.words()));
    }

    /// Empty if neither file can be read. The cleaner offset is ahead of the state if an older release has compacted
    /// the log since.
    public Optional<CleanerState> readCleaner() throws IOException {
        Optional<Long> cleanEndOffset = file(CLEAN_END).read().map(lines -> Long.parseLong(lines.getLast()));
        return file(CLEANER_STATE)
                .read()
                .filter(lines -> lines.size() == 3 && directory.isOwnedBy(lines.get(1)))
                .map(lines -> CleanerState.parse(List.of(lines.getLast().split(" ", -1))))
                .filter(state -> state.cleanEndOffset() >= cleanEndOffset.orElse(0L))
                .or(() -> cleanEndOffset.map(CleanerState::assumed));
    }

    /// The leader epochs of the batches below `endOffset`, which is 0 if an older release wrote them.
    public record StoredEpochs(LeaderEpochHistory history, long endOffset) {}

    /// The version, `endOffset owner`, and one `epoch startOffset` line per epoch. Older releases wrote the number of
    /// epochs in the second line, and do not read the first two.
    public void writeEpochs(LeaderEpochHistory epochs, long endOffset, Sync sync) throws IOException {
        List<String> lines = new ArrayList<>(List.of(WITH_OWNER, endOffset + " " + directory.owner()));
        for (LeaderEpochHistory.Start start : epochs.starts()) lines.add(start.epoch() + " " + start.startOffset());
        file(LEADER_EPOCHS).write(lines, sync);
    }

    /// Empty if the file is missing or damaged, or was written for another partition.
    public Optional<StoredEpochs> readEpochs() throws IOException {
        Optional<List<String>> lines = file(LEADER_EPOCHS).read();
        if (lines.isEmpty()) return Optional.empty();
        long endOffset = 0;
        if (!lines.get().getFirst().equals(VERSION)) {
            String[] head = lines.get().get(1).split(" ", -1);
            if (head.length != 2 || !directory.isOwnedBy(head[1])) return Optional.empty();
            endOffset = Long.parseLong(head[0]);
        }
        List<LeaderEpochHistory.Start> starts = new ArrayList<>();
        for (String line : lines.get().subList(2, lines.get().size())) {
            String[] words = line.split(" ", -1);
            starts.add(new LeaderEpochHistory.Start(Integer.parseInt(words[0]), Long.parseLong(words[1])));
        }
        return Optional.of(new StoredEpochs(new LeaderEpochHistory(starts), endOffset));
    }

    /// Rewrites the files that do not have these values on the disk.
    public void heal(LogStart start, CleanerState cleaner) throws IOException {
        if (!holds(START_OFFSET, lines(start))) writeStart(start);
        if (cleaner.equals(CleanerState.NONE) && !disk.exists(directory.file(CLEAN_END))) return;
        if (!holds(CLEAN_END, lines(cleaner.cleanEndOffset())) || !holds(CLEANER_STATE, lines(cleaner)))
            writeCleaner(cleaner);
    }

    private boolean holds(String name, List<String> expected) {
        try {
            if (!disk.exists(directory.file(name))) return expected.getLast().equals("0");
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
