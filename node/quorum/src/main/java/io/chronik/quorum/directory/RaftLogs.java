package io.chronik.quorum.directory;

import io.chronik.log.LogThreads;
import io.chronik.log.disk.Disk;
import io.chronik.quorum.RaftSettings;
import io.chronik.quorum.raft.ChronikRaftLog;

/// Opens the metadata log. This is the only place that chooses its implementation.
public final class RaftLogs {
    private RaftLogs() {}

    /// Recovers the log first; blocks on the disk.
    public static ChronikRaftLog open(Disk disk, MetadataDirectory directory, RaftSettings.Sizes sizes) {
        return ChronikRaftLog.open(
                disk, directory.log(), sizes.segmentBytes(), sizes.retentionBytes(), LogThreads.ofPlatform());
    }
}
