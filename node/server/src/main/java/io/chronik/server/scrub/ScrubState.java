package io.chronik.server.scrub;

import io.chronik.metadata.MetadataVersions;
import java.util.List;
import java.util.stream.Stream;

/// How far the scrubber has come, so that restarts neither repeat nor starve a scrub. Times are wall-clock times,
/// or [#NEVER].
///
/// @param partition the directory name of the replica that is being read; they are read in that order
/// @param metadataVersion of the cluster when the scrub started, or 0 from a release that did not store it
record ScrubState(
        long startedMs, long completedMs, boolean running, String partition, long offset, int metadataVersion) {
    static final long NEVER = -1;
    static final ScrubState NONE = new ScrubState(NEVER, NEVER, false, "", 0, 0);

    /// A node that has just started has more urgent work.
    private static final long AFTER_START_MS = 600_000;

    private static final String VERSION = "version 1";

    /// The number of [#lines]. The file goes on with the [DisputedRanges].
    static final int LINE_COUNT = 7;

    /// A start in the future came from a wrong clock, and must not put scrubs off.
    boolean isDue(long intervalMs, int finalizedVersion, long uptimeMs, long nowMs) {
        if (intervalMs < 0 || uptimeMs < Math.min(intervalMs, AFTER_START_MS)) return false;
        // An earlier release may have left replicas that differ, and no leader epoch that shows it.
        if (metadataVersion < MetadataVersions.WHOLE_COPIES && finalizedVersion >= MetadataVersions.WHOLE_COPIES)
            return true;
        return running || startedMs == NEVER || nowMs - startedMs >= intervalMs || nowMs < startedMs;
    }

    ScrubState started(int finalizedVersion, long nowMs) {
        return new ScrubState(nowMs, completedMs, true, "", 0, finalizedVersion);
    }

    ScrubState at(String nextPartition, long nextOffset) {
        return new ScrubState(startedMs, completedMs, true, nextPartition, nextOffset, metadataVersion);
    }

    ScrubState completed(long nowMs) {
        return new ScrubState(startedMs, nowMs, false, "", 0, metadataVersion);
    }

    List<String> lines() {
        return Stream.of(VERSION, startedMs, completedMs, running, partition, offset, metadataVersion)
                .map(String::valueOf)
                .toList();
    }

    /// `lines` have passed their checksum.
    static ScrubState of(List<String> lines) {
        if (lines.isEmpty() || !lines.getFirst().equals(VERSION)) return NONE;
        return new ScrubState(
                Long.parseLong(lines.get(1)),
                Long.parseLong(lines.get(2)),
                Boolean.parseBoolean(lines.get(3)),
                lines.get(4),
                Long.parseLong(lines.get(5)),
                lines.size() > 6 ? Integer.parseInt(lines.get(6)) : 0);
    }
}
