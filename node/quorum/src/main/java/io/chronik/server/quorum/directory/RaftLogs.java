package io.chronik.server.quorum.directory;

import io.chronik.log.LogThreads;
import io.chronik.log.disk.Disk;
import io.chronik.server.quorum.RaftSettings;
import io.chronik.server.quorum.raft.ChronikRaftLog;

/// Opens the metadata log. This is the only place that chooses its implementation.
public final class RaftLogs {
    private RaftLogs() {}

    /// Recovers the log first; blocks on the disk.
    public static ChronikRaftLog open(Disk disk, MetadataDirectory directory, RaftSettings.Sizes sizes) {
        return ChronikRaftLog.open(
                disk, directory.log(), sizes.segmentBytes(), sizes.retentionBytes(), LogThreads.ofPlatform());
    }
}
