package io.chronik.log.cleaner;

import io.chronik.log.config.LogSettings;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.SegmentInfo;

/// How far retention could delete a log if a segment ended at every batch. Replicas roll their segments at
/// different offsets, so this is what another replica's deletion is checked against. Reads the log's indexes.
///
/// @param keptElsewhereBytes what another replica has behind the offsets in question, since `log` may lag
public record ExpiredRecords(LogView log, LogSettings settings, long keptElsewhereBytes, long nowMs) {
    /// The end of the expired records, at most `limitOffset`.
    public long endOffset(long limitOffset) {
        if (!settings.retention().enabled()) return Math.min(log.startOffset(), limitOffset);
        long offset = bySize(limitOffset);
        if (offset == limitOffset || settings.retention().ms() < 0) return offset;
        // Records without an intact copy have no known age, and must not stop retention.
        for (DamagedRange lost : log.damage()) {
            if (log.awaitsRepair(lost) || lost.toOffset() <= offset) continue;
            long endOffset = Math.min(lost.fromOffset(), limitOffset);
            long keptOffset = byTime(offset, endOffset);
            if (keptOffset < endOffset) return keptOffset;
            offset = lost.toOffset();
        }
        return byTime(offset, limitOffset);
    }

    private long byTime(long fromOffset, long limitOffset) {
        if (fromOffset >= limitOffset) return limitOffset;
        return log.from(fromOffset)
                .firstAtOrAfter(Math.max(0, nowMs - settings.retention().ms()), limitOffset)
                .map(LogView.TimestampAndOffset::offset)
                .orElse(limitOffset);
    }

    private long bySize(long limitOffset) {
        long bytes = settings.retention().bytes();
        if (bytes < 0) return Math.min(log.startOffset(), limitOffset);
        return keptElsewhereBytes >= bytes ? limitOffset : endOffsetBySize(log, bytes, limitOffset);
    }

    /// How far a `retention.bytes` of `keptBytes` could delete `log`. At most `limitOffset`.
    public static long endOffsetBySize(LogView log, long keptBytes, long limitOffset) {
        long low = Math.min(log.startOffset(), limitOffset);
        if (bytesFrom(log, limitOffset) >= keptBytes) return limitOffset;
        if (bytesFrom(log, low) < keptBytes) return low;
        for (long high = limitOffset; high - low > 1; ) {
            long middle = (low + high) >>> 1;
            if (bytesFrom(log, middle) >= keptBytes) low = middle;
            else high = middle;
        }
        return low;
    }

    private static long bytesFrom(LogView log, long offset) {
        return log.segmentsFrom(offset).stream()
                .mapToLong(SegmentInfo::sizeBytes)
                .sum();
    }
}
