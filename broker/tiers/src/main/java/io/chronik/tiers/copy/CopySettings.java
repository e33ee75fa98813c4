package io.chronik.tiers.copy;

import io.chronik.tiers.format.BlockIndex;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.upkeep.UpkeepSettings;

/// How a node copies the partitions that it leads.
///
/// @param tickMs the pause between two looks at the partitions
/// @param taskIntervalMs the pause between two checks of a partition's total retention
/// @param uploadIntervalMs how long the records of a tiered partition wait for their upload at most
/// @param backupIntervalMs -1 unless backup is on
/// @param concurrency how many partitions upload at a time
/// @param bytesPerSecond for all uploads together
/// @param diskPercent the disk usage above which uploaded segments are dropped
/// @param minBackoffMs the pause after a partition's first failure. It doubles up to `maxBackoffMs`.
public record CopySettings(
        long tickMs,
        long taskIntervalMs,
        long uploadIntervalMs,
        long backupIntervalMs,
        int concurrency,
        long bytesPerSecond,
        int diskPercent,
        long minBackoffMs,
        long maxBackoffMs,
        Sizes sizes,
        UpkeepSettings upkeep) {

    /// @param recopySlackBytes a compacted partition is copied anew when its copy exceeds twice the log by this much
    public record Sizes(int objectBytes, int blockBytes, int pageSegments, long recopySlackBytes) {
        public static final Sizes DEFAULTS =
                new Sizes(RemoteSegment.MAX_BYTES, BlockIndex.BLOCK_BYTES, Manifest.PAGE_SEGMENTS, 16 << 20);
    }

    boolean backsUp() {
        return backupIntervalMs >= 0;
    }
}
