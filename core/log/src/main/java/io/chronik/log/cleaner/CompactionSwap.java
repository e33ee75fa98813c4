package io.chronik.log.cleaner;

import io.chronik.log.checkpoint.CleanerState;
import io.chronik.log.checkpoint.LogCheckpoint;
import io.chronik.log.checkpoint.OffsetCheckpoints;
import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.disk.CheckpointFile.Sync;
import io.chronik.log.disk.Disk;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.IndexFiles;
import io.chronik.log.segment.LogFiles;
import io.chronik.log.segment.Segment.Metadata;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Atomically replaces source segments with their compacted or repaired outputs. There are three steps:
///
/// 1. [#decide] durably writes this record to the file `compaction-swap`. This is the commit point. After a crash
///    before it, recovery deletes the outputs. After a crash behind it, recovery finds the file and repeats steps 2
///    and 3.
/// 2. [#apply] renames the files.
/// 3. [#finish] writes a checkpoint that knows the new segments, and only then deletes the swap file.
///
/// Steps 2 and 3 are idempotent. `sourcesEndOffset` is the offset at which the sources end. The log
/// then has the state `cleaner`. An unchanged source is its own output: it has no new file, as if step 2 were done.
public record CompactionSwap(List<Long> sources, List<Metadata> outputs, long sourcesEndOffset, CleanerState cleaner) {
    public static final String FILE = "compaction-swap";
    private static final String CLEANED_SUFFIX = ".log.cleaned";
    private static final String REPLACED_SUFFIX = ".log.deleted";

    public CompactionSwap {
        sources = List.copyOf(sources);
        outputs = List.copyOf(outputs);
    }

    /// The total size of the output segments.
    public long sizeBytes() {
        return outputs.stream().mapToLong(Metadata::sizeBytes).sum();
    }

    public static Path cleaned(PartitionDirectory directory, long baseOffset) {
        return directory.file(baseOffset, CLEANED_SUFFIX);
    }

    /// Deletes an output and its indexes, if they exist.
    static void deleteCleaned(LogFiles files, long baseOffset) throws IOException {
        for (String suffix : PartitionDirectory.SEGMENT_SUFFIXES)
            files.disk().delete(files.directory().file(baseOffset, suffix + IndexFiles.CLEANED_SUFFIX));
    }

    public static boolean isLeftOver(String name) {
        return name.endsWith(IndexFiles.CLEANED_SUFFIX) || name.endsWith(REPLACED_SUFFIX);
    }

    /// Commits the swap. If this throws, it is not committed. Otherwise it is completed even after a crash, once the
    /// directory is synced.
    public void decide(Disk disk, PartitionDirectory directory) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add("version 1");
        lines.add("ends " + sourcesEndOffset + " " + String.join(" ", cleaner.words()));
        for (long source : sources) lines.add("source " + source);
        for (Metadata metadata : outputs) lines.add(LogCheckpoint.line(metadata));
        directory.sync();
        new CheckpointFile(disk, directory.file(FILE)).write(lines, Sync.BEFORE_RENAME);
    }

    public static Optional<CompactionSwap> decided(Disk disk, PartitionDirectory directory) throws IOException {
        Optional<List<String>> lines = new CheckpointFile(disk, directory.file(FILE)).read();
        if (lines.isEmpty()) return Optional.empty();
        String[] ends = lines.get().get(1).split(" ", -1);
        List<Long> sources = new ArrayList<>();
        List<Metadata> outputs = new ArrayList<>();
        for (String line : lines.get().subList(2, lines.get().size())) {
            String[] words = line.split(" ", -1);
            if (words[0].equals("source")) sources.add(Long.parseLong(words[1]));
            else outputs.add(LogCheckpoint.metadata(words));
        }
        CleanerState cleaner = CleanerState.parse(List.of(ends).subList(2, ends.length));
        return Optional.of(new CompactionSwap(sources, outputs, Long.parseLong(ends[1]), cleaner));
    }

    /// Renames the sources out of the way and the outputs into their place. Returns the files to delete, if they exist.
    public List<Path> apply(Disk disk, PartitionDirectory directory) throws IOException {
        List<Path> replaced = new ArrayList<>();
        for (long base : sources) {
            Path log = directory.file(base, PartitionDirectory.LOG_SUFFIX);
            Path cleaned = cleaned(directory, base);
            boolean hasOutput = outputs.stream().anyMatch(metadata -> metadata.baseOffset() == base);
            Path old = directory.file(base, REPLACED_SUFFIX);
            replaced.add(old);
            if (!hasOutput || disk.exists(cleaned)) {
                if (disk.exists(log)) disk.rename(log, old);
                disk.delete(directory.file(base, PartitionDirectory.INDEX_SUFFIX));
                disk.delete(directory.file(base, PartitionDirectory.TIME_INDEX_SUFFIX));
                disk.delete(directory.file(base, PartitionDirectory.ABORTED_INDEX_SUFFIX));
                if (hasOutput) disk.rename(cleaned, log);
            }
        }
        for (Metadata metadata : outputs) new IndexFiles(disk, directory).takeCleaned(metadata.baseOffset());
        directory.sync();
        return replaced;
    }

    /// Call after [#apply]. Writes the new checkpoint and deletes the swap file. `before` is the previous
    /// checkpoint. `epochs` are the leader epochs up to the end of the sources; if they are absent, recovery
    /// rebuilds them.
    public void finish(LogFiles files, Optional<LogCheckpoint> before, Optional<LeaderEpochHistory> epochs)
            throws IOException {
        OffsetCheckpoints offsetCheckpoints = OffsetCheckpoints.of(files);
        if (!cleaner.equals(CleanerState.NONE)) offsetCheckpoints.writeCleaner(cleaner);
        LogCheckpoint after = checkpointAfter(before);
        files.unconfirmedEpochs().store();
        if (epochs.isPresent()) offsetCheckpoints.writeEpochs(epochs.get(), after.recoveryPoint(), Sync.BEFORE_RENAME);
        else files.disk().delete(files.directory().file(OffsetCheckpoints.LEADER_EPOCHS));
        after.write(files.disk(), files.directory(), Sync.BEFORE_RENAME);
        files.directory().sync();
        files.disk().delete(files.directory().file(FILE));
    }

    /// The outputs are durable, so the recovery point is at least their end, whatever the old checkpoint said.
    private LogCheckpoint checkpointAfter(Optional<LogCheckpoint> before) {
        List<Metadata> segments = new ArrayList<>(outputs);
        long recoveryPoint = sourcesEndOffset;
        List<DamagedRange> damage = List.of();
        if (before.isPresent()) {
            recoveryPoint = Math.max(recoveryPoint, before.get().recoveryPoint());
            damage = before.get().damage().stream()
                    .filter(range -> !sources.contains(range.segmentBaseOffset()))
                    .toList();
            for (Metadata metadata : before.get().segments()) {
                if (metadata.baseOffset() >= sourcesEndOffset || metadata.nextOffset() <= sources.getFirst())
                    segments.add(metadata);
            }
        }
        segments.sort(Comparator.comparingLong(Metadata::baseOffset));
        return new LogCheckpoint(recoveryPoint, true, LogCheckpoint.UNKNOWN, LogCheckpoint.UNKNOWN, segments, damage);
    }
}
