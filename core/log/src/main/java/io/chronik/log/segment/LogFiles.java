package io.chronik.log.segment;

import io.chronik.log.config.StateFormat;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.DiskPacer;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.file.OpenFiles;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.file.SegmentFile;
import io.chronik.log.space.DiskSpace;
import java.io.IOException;
import java.util.function.Supplier;

/// The files of one log: its directory, its indexes, and the ranges that are known to be damaged. This is all that
/// reads, recovery, checkpoints and compaction need to reach the disk. Thread-safe.
///
/// @param swapLock the log's lane holds it from replacing segments until it has published their successors
public record LogFiles(
        Disk disk,
        PartitionDirectory directory,
        OpenFiles openFiles,
        SegmentIndexes indexes,
        DamagedRanges damage,
        UnconfirmedEpochs unconfirmedEpochs,
        DiskPacer pacer,
        DiskSpace space,
        Supplier<StateFormat> format,
        Object swapLock) {
    /// The `.log` file of the segment that starts at `baseOffset`. It is not opened or created yet.
    public SegmentFile segmentFile(long baseOffset) {
        return new SegmentFile(openFiles, directory.file(baseOffset, PartitionDirectory.LOG_SUFFIX));
    }

    /// Call it for a sealed segment, or on the log's lane.
    public BatchCursor cursor(Segment segment, LeaderEpochHistory epochs) throws IOException {
        return BatchCursor.open(BatchCursor.Expected.of(segment, indexes.of(segment), epochs), damage);
    }
}
