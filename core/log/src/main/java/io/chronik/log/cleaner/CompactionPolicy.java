package io.chronik.log.cleaner;

import io.chronik.log.checkpoint.CleanerState;
import io.chronik.log.config.LogSettings;
import io.chronik.log.segment.Segment;
import java.util.List;

/// Decides which segments may be compacted, and whether a compaction is worthwhile.
public record CompactionPolicy(
        LogSettings settings, long highWatermark, long firstDirtyOffset, PurgeLimit limit, long nowMs) {
    /// See [PurgeLimit#allows].
    boolean mayPurge(long endOffset, long horizonMs) {
        return limit.allows(endOffset, horizonMs, settings.compaction().deleteRetentionMs(), nowMs);
    }

    /// Whether the tombstone that expires first is worth a compaction of its own. A busy log gets one anyway, so this
    /// waits for another `delete.retention.ms`.
    public boolean isPurgeDue(CleanerState.FirstExpiry first) {
        return first.endOffset() != Long.MAX_VALUE
                && mayPurge(first.endOffset(), first.horizonMs())
                && nowMs - first.horizonMs() >= settings.compaction().deleteRetentionMs();
    }

    /// The leading segments of `sealed` that are below the high watermark and older than `min.compaction.lag.ms`.
    public List<Segment> cleanable(List<Segment> sealed) {
        int count = 0;
        for (Segment segment : sealed) {
            if (segment.nextOffset() > highWatermark || isTooYoung(segment)) break;
            count++;
        }
        return sealed.subList(0, count);
    }

    private boolean isTooYoung(Segment segment) {
        return settings.compaction().minLagMs() > 0
                && segment.newestMs() > nowMs - settings.compaction().minLagMs();
    }

    /// Whether the dirty share exceeds `min.cleanable.dirty.ratio`, or a dirty segment is older than
    /// `max.compaction.lag.ms`.
    public boolean isDue(List<Segment> cleanable) {
        long clean = 0;
        long dirty = 0;
        boolean overdue = false;
        for (Segment segment : cleanable) {
            if (segment.nextOffset() <= firstDirtyOffset) {
                clean += segment.sizeBytes();
            } else {
                dirty += segment.sizeBytes();
                overdue |= nowMs - segment.bornMs() > settings.compaction().maxLagMs();
            }
        }
        return dirty > 0
                && (overdue
                        || (double) dirty / (clean + dirty)
                                > settings.compaction().minDirtyRatio());
    }
}
