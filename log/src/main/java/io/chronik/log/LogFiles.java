package io.chronik.log;

/// The files of one log: its directory, its indexes, and the ranges that are known to be damaged. This is all that
/// reads, recovery, checkpoints and compaction need to reach the disk. Thread-safe.
record LogFiles(Disk disk, PartitionDirectory directory, OpenFiles openFiles, SegmentIndexes indexes, Damage damage) {
    /// The `.log` file of the segment that starts at `baseOffset`. It is not opened or created yet.
    SegmentFile segmentFile(long baseOffset) {
        return new SegmentFile(openFiles, directory.file(baseOffset, PartitionDirectory.LOG_SUFFIX));
    }
}
