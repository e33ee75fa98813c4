package io.chronik.log.cleaner;

import io.chronik.log.config.LogSettings.RetentionSettings;
import io.chronik.log.config.LogSettings.TieringSettings;
import io.chronik.log.segment.SegmentInfo;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decides which segments a replica deletes from its disk.
///
/// A tiered log deletes uploaded segments by its local retention. It deletes others only if total retention has expired
/// them along with all that is uploaded, so that a disk does not fill up while the object store is down.
///
/// @param uploaded null unless the log is tiered
public record LocalRetention(
        RetentionSettings total,
        TieringSettings tiering,
        @Nullable Uploaded uploaded) {
    /// A mirror loses only the records below its start offset.
    public static final LocalRetention NONE =
            new LocalRetention(new RetentionSettings(false, -1, -1), TieringSettings.OFF, null);

    /// How many segments to delete, starting with the oldest. See [RetentionPolicy].
    public int deletable(List<? extends SegmentInfo> segments, long startOffset, long highWatermark, long nowMs) {
        int expired = new RetentionPolicy(expiry(nowMs), startOffset, highWatermark, nowMs).deletable(segments);
        if (uploaded == null) return expired;
        long limitOffset = Math.min(highWatermark, uploaded.endOffset());
        var copies = tiering.enabled()
                ? segments.stream().map(segment -> LocalCopy.of(segment, nowMs)).toList()
                : segments;
        return Math.max(expired, new RetentionPolicy(local(), startOffset, limitOffset, nowMs).deletable(copies));
    }

    /// A segment with a timestamp in the future ages from its last append. The store keeps its records.
    private record LocalCopy(long nextOffset, int sizeBytes, long newestMs) implements SegmentInfo {
        static SegmentInfo of(SegmentInfo segment, long nowMs) {
            return segment.newestMs() > nowMs
                    ? new LocalCopy(segment.nextOffset(), segment.sizeBytes(), segment.appendedMs())
                    : segment;
        }
    }

    public RetentionReach reach(
            List<? extends SegmentInfo> segments, long startOffset, long highWatermark, long nowMs) {
        RetentionReach reach = new RetentionPolicy(expiry(nowMs), startOffset, highWatermark, nowMs).reach(segments);
        int count = deletable(segments, startOffset, highWatermark, nowMs);
        long endOffset = count == 0 ? startOffset : segments.get(count - 1).nextOffset();
        return new RetentionReach(Math.max(reach.endOffset(), endOffset), reach.bySizeOffset(), nowMs, total.ms());
    }

    /// Total retention, as far as the local segments alone can tell.
    private RetentionSettings expiry(long nowMs) {
        if (uploaded == null) return total;
        if (uploaded.equals(Uploaded.NOT_YET)) return NONE.total;
        boolean isRemoteExpired = nowMs - uploaded.newestMs() > total.ms();
        return isRemoteExpired ? total : new RetentionSettings(total.enabled(), -1, total.bytes());
    }

    private RetentionSettings local() {
        return tiering.enabled() ? new RetentionSettings(true, tiering.localMs(), tiering.localBytes()) : total;
    }
}
