package io.chronik.log.cleaner;

import io.chronik.log.config.LogSettings.RetentionSettings;
import io.chronik.log.segment.SegmentInfo;
import java.util.List;

/// Decides which segments retention deletes: the oldest ones, as long as each is below the log start offset or
/// exceeds `retention.ms` or `retention.bytes`. A segment with records at or above the high watermark is never
/// deleted. The decision needs only [SegmentInfo], not the segments' files.
public final class RetentionPolicy {
    private final RetentionSettings settings;
    private final long startOffset;
    private final long highWatermark;
    private final long nowMs;

    public RetentionPolicy(RetentionSettings settings, long startOffset, long highWatermark, long nowMs) {
        this.settings = settings;
        this.startOffset = startOffset;
        this.highWatermark = highWatermark;
        this.nowMs = nowMs;
    }

    /// How many segments to delete, starting with the oldest.
    public int deletable(List<? extends SegmentInfo> segments) {
        long total = 0;
        for (SegmentInfo segment : segments) total += segment.sizeBytes();
        int count = 0;
        for (SegmentInfo segment : segments) {
            // An empty segment is the active one, or has lost its file. No repair comes for one below the start.
            boolean isAwaited = segment.sizeBytes() == 0 && (count == segments.size() - 1 || !isBelowStart(segment));
            if (isAwaited || segment.nextOffset() > highWatermark) break;
            if (!isBelowStart(segment) && !isTooOld(segment) && !isTooMuch(segment, total)) break;
            total -= segment.sizeBytes();
            count++;
        }
        return count;
    }

    public RetentionReach reach(List<? extends SegmentInfo> segments) {
        RetentionSettings bySize = new RetentionSettings(settings.enabled(), -1, settings.bytes());
        return new RetentionReach(
                endOffset(segments),
                new RetentionPolicy(bySize, startOffset, highWatermark, nowMs).endOffset(segments),
                nowMs,
                settings.ms());
    }

    private long endOffset(List<? extends SegmentInfo> segments) {
        int count = deletable(segments);
        return count == 0
                ? startOffset
                : Math.max(startOffset, segments.get(count - 1).nextOffset());
    }

    private boolean isBelowStart(SegmentInfo segment) {
        return segment.nextOffset() <= startOffset;
    }

    private boolean isTooOld(SegmentInfo segment) {
        if (!settings.enabled() || settings.ms() < 0) return false;
        return nowMs - segment.newestMs() > settings.ms();
    }

    private boolean isTooMuch(SegmentInfo segment, long total) {
        return settings.enabled() && settings.bytes() >= 0 && total - segment.sizeBytes() >= settings.bytes();
    }
}
