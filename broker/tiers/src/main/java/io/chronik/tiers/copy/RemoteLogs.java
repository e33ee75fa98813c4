package io.chronik.tiers.copy;

import io.chronik.log.read.LogView;
import io.chronik.log.segment.SegmentInfo;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.format.RemoteSegment;
import java.util.List;
import java.util.Optional;

/// Pure changes of a [RemoteLog], and how it relates to the leader's log. A change keeps the version, which
/// [#succeeding] sets.
final class RemoteLogs {
    private RemoteLogs() {}

    /// Whether the copy is a prefix of the log, as far as the leader epochs tell. A new leader aligns its log with a
    /// served copy.
    static boolean matches(RemoteLog log, LogView local) {
        if (log.isEmpty() || log.mode().isServed() || local.startOffset() > log.endOffset()) return true;
        if (local.endOffset() < log.endOffset()) return false;
        return local.startOffset() == log.endOffset()
                || local.epochAt(log.endOffset() - 1).orElse(-1) == log.lastEpoch();
    }

    /// The copy has the records of `local` below this offset, or -1 if it is the copy of another log.
    static long copiedEnd(RemoteLog log, LogView local) {
        if (!matches(log, local)) return -1;
        return log.isEmpty() && !log.mode().isServed() ? local.startOffset() : log.endOffset();
    }

    /// A backup becomes the older part of the log if it can, and is otherwise begun again.
    static RemoteLog tiered(RemoteLog backup, LogView local, Optional<Manifest> manifest) {
        boolean isUsable = !backup.isEmpty() && !backup.compacted() && matches(backup, local);
        RemoteLog usable = isUsable ? from(backup, local.startOffset(), manifest) : backup.emptyAt(local.startOffset());
        return usable.withMode(RemoteLog.Mode.TIERED);
    }

    /// Raises the start offset. Without the manifest, the size and the newest timestamp remain as upper bounds.
    static RemoteLog from(RemoteLog log, long offset, Optional<Manifest> manifest) {
        long startOffset = Math.max(log.startOffset(), offset);
        if (startOffset >= log.endOffset()) return log.emptyAt(startOffset);
        long sizeBytes = manifest.isPresent() ? 0 : log.sizeBytes();
        long newestMs = manifest.isPresent() ? -1 : log.newestMs();
        for (RemoteSegment segment : manifest.orElse(Manifest.EMPTY).segmentsFrom(startOffset)) {
            sizeBytes += segment.sizeBytes();
            newestMs = Math.max(newestMs, segment.newestMs());
        }
        return log.withStart(startOffset, sizeBytes, newestMs);
    }

    static RemoteLog asCompacted(RemoteLog log) {
        return with(log, log.version(), log.mode(), true);
    }

    static RemoteLog succeeding(RemoteLog current, RemoteLog next) {
        return with(next, current.version() + 1, next.mode(), next.compacted());
    }

    /// Whether compaction may have removed a tombstone or a transaction marker before it was copied. It does so no
    /// earlier than `delete.retention.ms` after it has removed the records before it, which changes the size of the
    /// copied range. That setting may have changed since, so a purge beyond the copy or `safeOffset` counts at any
    /// age. May read the disk.
    ///
    /// @param ageMs since the copy last had all stable records
    static boolean mayMissTombstones(
            RemoteLog log, LogView local, long safeOffset, long ageMs, TopicCopySettings topic) {
        return log.compacted()
                && (ageMs >= topic.log().compaction().deleteRetentionMs()
                        || local.compactionLevel().purgedEndOffset() > Math.min(safeOffset, log.endOffset()))
                && differs(log, local);
    }

    /// Whether the log has lost batches or records that the copy has. May read the disk.
    static boolean differs(RemoteLog log, LogView local) {
        return bytesFrom(local, log.startOffset()) - bytesFrom(local, log.endOffset()) != log.sizeBytes();
    }

    /// May read the disk.
    static long bytesFrom(LogView local, long offset) {
        return sizeBytes(local.segmentsFrom(offset));
    }

    static long sizeBytes(List<? extends SegmentInfo> segments) {
        long sizeBytes = 0;
        for (SegmentInfo segment : segments) sizeBytes += segment.sizeBytes();
        return sizeBytes;
    }

    private static RemoteLog with(RemoteLog log, long version, RemoteLog.Mode mode, boolean compacted) {
        return new RemoteLog(
                version,
                mode,
                log.startOffset(),
                log.endOffset(),
                log.lastEpoch(),
                log.sizeBytes(),
                log.newestMs(),
                log.manifest(),
                log.open(),
                log.cut(),
                compacted,
                log.copiedMs());
    }
}
