package io.chronik.tiers.copy;

import io.chronik.log.cleaner.RetentionPolicy;
import io.chronik.log.cleaner.RetentionReach;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.SegmentInfo;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.replication.holds.Deleter;
import io.chronik.replication.holds.Deletion;
import java.util.ArrayList;
import java.util.List;

/// Decides the next step for a partition's copy. It changes nothing, but may read the indexes of the local log.
///
/// ```
///   BACKUP ───remote.storage.enable=true──▶ TIERED ◀──remote.storage.enable=true── RESTORED
///   TIERED ───switched off──▶ RESTORED ──every replica starts where the copy does──▶ BACKUP
/// ```
///
/// LOADING belongs to the restore.
final class Planner {
    private static final long NEVER = Long.MAX_VALUE;

    private final Situation now;
    private final RemoteLog log;
    private final LogView local;
    private final TopicCopySettings topic;
    private final CopySettings node;
    private final long stableEnd;
    private final long nextOffset;

    /// The local segments from `nextOffset` on.
    private final List<SegmentInfo> pending;

    record Plan(Step step, long pendingBytes) {}

    /// The committed copy as one segment, for retention while the manifest cannot be read.
    private record WholeCopy(long nextOffset, int sizeBytes, long newestMs) implements SegmentInfo {}

    private Planner(Situation now) {
        this.now = now;
        this.log = now.log();
        this.local = now.view().log();
        this.topic = now.topic();
        this.node = now.node();
        this.stableEnd = now.progress().goal().endOffset();
        long copiedEnd =
                Math.max(RemoteLogs.copiedEnd(log, local), now.progress().emptyEnd());
        this.nextOffset = Math.max(copiedEnd, local.startOffset());
        this.pending = nextOffset < local.endOffset() ? local.segmentsFrom(nextOffset) : List.of();
    }

    static Plan plan(Situation now) {
        Planner planner = new Planner(now);
        Step step = switch (now.log().mode()) {
            case BACKUP -> planner.ofBackup();
            case TIERED, RESTORED -> planner.ofServed();
            case LOADING -> new Step.Wait(NEVER);
        };
        boolean isCopied = now.node().backsUp() || planner.tiersRecords();
        return new Plan(step, isCopied ? RemoteLogs.sizeBytes(planner.pending) : 0);
    }

    private Step ofBackup() {
        long localStart = local.startOffset();
        // A cut has taken the copy into an open transaction, where a served one must not end.
        if (isToBeTiered() && RemoteLogs.copiedEnd(log, local) > now.view().lastStableOffset())
            return new Step.Wait(NEVER);
        if (isToBeTiered()) return new Step.Change(RemoteLogs.tiered(log, local, now.manifest()));
        if (now.has(Situation.Flag.UPLOADING)) return new Step.Wait(NEVER);
        if (!node.backsUp()) return log.isEmpty() ? new Step.Wait(NEVER) : emptied();
        if (log.isEmpty()) {
            if (isPending()) return whenDue(Step.Extent.RESTART);
            return log.startOffset() == localStart ? new Step.Wait(NEVER) : emptied();
        }
        if (!RemoteLogs.matches(log, local) || localStart > log.endOffset()) {
            if (stableEnd <= localStart) return emptied();
            return new Step.Copy(topic.holdsState() ? Step.Extent.WHOLE : Step.Extent.RESTART, stableEnd);
        }
        if (now.has(Situation.Flag.DAMAGED)) {
            if (stableEnd <= localStart) return emptied();
            boolean restarts = now.has(Situation.Flag.WHOLE_COPY_FAILED) && !topic.holdsState();
            if (stableEnd >= log.endOffset())
                return new Step.Copy(restarts ? Step.Extent.RESTART : Step.Extent.WHOLE, stableEnd);
        }
        if (topic.log().compaction().enabled() && !log.compacted()) return new Step.Change(RemoteLogs.asCompacted(log));
        if (isBloated() || keepsErasedValues()) return new Step.Copy(Step.Extent.WHOLE, stableEnd);
        if (isPending()) {
            Step step = whenDue(Step.Extent.APPEND);
            return step instanceof Step.Copy && mayMissTombstones()
                    ? new Step.Copy(Step.Extent.WHOLE, stableEnd)
                    : step;
        }
        // Only now, because a coordinator deletes old records once it has written their replacements.
        if (localStart > log.startOffset()) return new Step.Change(RemoteLogs.from(log, localStart, now.manifest()));
        // Only the manifest knows the age of the copy.
        return log.compacted() && now.manifest().isEmpty() && RemoteLogs.differs(log, local)
                ? new Step.Load()
                : new Step.Wait(NEVER);
    }

    private boolean isToBeTiered() {
        return now.view().tiered()
                && topic.log().tiering().enabled()
                && !topic.isInternal()
                && !now.view().assignment().isMirror();
    }

    private Step emptied() {
        return new Step.Change(log.emptyAt(local.startOffset()));
    }

    private boolean isBloated() {
        return log.compacted()
                && !now.has(Situation.Flag.WHOLE_COPY_FAILED)
                && log.sizeBytes() > 2 * local.sizeBytes() + node.sizes().recopySlackBytes();
    }

    /// After a failure, pending records go first.
    private boolean keepsErasedValues() {
        return now.has(Situation.Flag.AGED)
                && !(now.has(Situation.Flag.WHOLE_COPY_FAILED) && isPending())
                && stableEnd >= log.endOffset()
                && RemoteLogs.differs(log, local);
    }

    private boolean mayMissTombstones() {
        long ageMs = now.nowMs() - Math.max(log.copiedMs(), now.progress().completeMs());
        return RemoteLogs.mayMissTombstones(log, local, log.endOffset(), ageMs, topic);
    }

    private Step ofServed() {
        RemoteLog switched = switched();
        if (switched.mode() != log.mode()) return new Step.Change(switched);
        if (now.has(Situation.Flag.DAMAGED) && log.startOffset() == local.startOffset() && stableEnd >= log.endOffset())
            return new Step.Copy(Step.Extent.WHOLE, stableEnd);
        boolean checksRetention =
                log.startOffset() < local.startOffset() && (hasHole() || now.has(Situation.Flag.RETENTION_CHECK_DUE));
        if (checksRetention) {
            RemoteLog retained = RemoteLogs.from(log, retainedOffset(), now.manifest());
            if (retained.startOffset() > log.startOffset() || retained.sizeBytes() != log.sizeBytes()) {
                return new Step.Change(retained);
            }
        }
        if (checksRetention && now.manifest().isEmpty()) return new Step.Load();
        return isPending() ? whenDue(Step.Extent.APPEND) : new Step.Wait(NEVER);
    }

    /// The log in the mode that the topic's configs ask for. A copy stops being served only when every replica's log
    /// starts at the same offset, so that no record disappears and none returns.
    private RemoteLog switched() {
        if (log.mode() == RemoteLog.Mode.RESTORED) {
            if (isToBeTiered()) return log.withMode(RemoteLog.Mode.TIERED);
            return now.has(Situation.Flag.REPLICATED) && log.startOffset() == local.startOffset()
                    ? log.withMode(RemoteLog.Mode.BACKUP)
                    : log;
        }
        if (topic.isEnabled()) return log;
        if (!topic.deleteOnDisable()) return log.withMode(RemoteLog.Mode.RESTORED);
        if (log.startOffset() > local.startOffset()) return log;
        return RemoteLogs.from(log, local.startOffset(), now.manifest()).withMode(RemoteLog.Mode.RESTORED);
    }

    /// Total retention never passes the local start offset, or a hold.
    private long retainedOffset() {
        List<SegmentInfo> segments = new ArrayList<>();
        if (now.manifest().isPresent()) segments.addAll(now.manifest().get().segmentsFrom(log.startOffset()));
        else
            segments.add(
                    new WholeCopy(log.endOffset(), Math.clamp(log.sizeBytes(), 1, Integer.MAX_VALUE), log.newestMs()));
        int remoteCount = segments.size();
        segments.addAll(pending);
        RetentionPolicy policy = retentionBelow(now.view().highWatermark());
        RetentionReach reach = policy.reach(segments);
        long wantedOffset = policy.deletable(segments) >= remoteCount
                ? local.startOffset()
                : Math.min(reach.endOffset(), local.startOffset());
        // The holds have already let local retention go that far. Waiting would have the hole uploaded as a gap.
        if (hasHole()) return wantedOffset;
        long clearedOffset = now.expiry()
                .applyAsLong(new Deletion(
                        Deleter.STORE_RETENTION,
                        log.startOffset(),
                        wantedOffset,
                        reach.bySizeOffset(),
                        reach.retentionMs()));
        return clearedOffset >= wantedOffset
                ? wantedOffset
                : retentionBelow(clearedOffset).reach(segments).endOffset();
    }

    private RetentionPolicy retentionBelow(long limitOffset) {
        return new RetentionPolicy(topic.log().retention(), log.startOffset(), limitOffset, now.retentionNowMs());
    }

    private boolean hasHole() {
        return log.mode().isServed() && log.endOffset() < local.startOffset();
    }

    private boolean isPending() {
        return stableEnd > nextOffset && !pending.isEmpty();
    }

    private boolean tiersRecords() {
        return log.mode() == RemoteLog.Mode.TIERED && !topic.copyDisabled();
    }

    private Step whenDue(Step.Extent extent) {
        Step all = new Step.Copy(extent, stableEnd);
        if (hasHole()) return all; // Reads in the hole wait for it.
        long delayMs = NEVER;
        if (node.backsUp()) {
            delayMs = now.has(Situation.Flag.HURRIED)
                    ? 0
                    : node.backupIntervalMs() / 2 - now.progress().pendingMs();
            if (delayMs <= 0 || (!log.mode().isServed() && fillsObject())) return all;
        }
        if (!tiersRecords()) return node.backsUp() && fillsObject() ? all : new Step.Wait(delayMs);
        Step step = topic.delaysUploads() && !now.has(Situation.Flag.DISK_FILLING) ? afterLag() : withoutLag();
        return step instanceof Step.Wait wait ? new Step.Wait(Math.min(delayMs, wait.delayMs())) : step;
    }

    private Step withoutLag() {
        long intervalMs = now.has(Situation.Flag.DISK_FILLING)
                ? Math.min(node.uploadIntervalMs(), node.taskIntervalMs())
                : node.uploadIntervalMs();
        long delayMs = Math.min(
                Math.min(intervalMs, topic.log().segment().ms())
                        - now.progress().pendingMs(),
                untilOlderThan(pending.getFirst(), topic.log().tiering().localMs()));
        if (delayMs <= 0 || now.has(Situation.Flag.HURRIED)) return new Step.Copy(Step.Extent.APPEND, stableEnd);
        long closedEnd = nextOffset;
        for (SegmentInfo closed : pending.subList(0, pending.size() - 1)) {
            if (closed.nextOffset() <= stableEnd) closedEnd = closed.nextOffset();
        }
        if (closedEnd > nextOffset) return new Step.Copy(Step.Extent.APPEND, closedEnd);
        return fillsObject() ? new Step.Copy(Step.Extent.APPEND, stableEnd) : new Step.Wait(delayMs);
    }

    /// A segment is uploaded when it has one of the two lags. As in Kafka, timestamps in the future delay nothing.
    private Step afterLag() {
        long newerBytes = RemoteLogs.sizeBytes(pending);
        long limitOffset = nextOffset;
        for (SegmentInfo segment : pending) {
            newerBytes -= segment.sizeBytes();
            boolean isOld = topic.lagMs() > 0
                    && (untilOlderThan(segment, topic.lagMs()) <= 0
                            || (segment.newestMs() > now.nowMs() && newerBytes > 0));
            if (!isOld && (topic.lagBytes() < 0 || newerBytes < topic.lagBytes())) break;
            limitOffset = Math.min(segment.nextOffset(), stableEnd);
        }
        return limitOffset > nextOffset
                ? new Step.Copy(Step.Extent.APPEND, limitOffset)
                : new Step.Wait(untilOlderThan(pending.getFirst(), topic.lagMs()));
    }

    private long untilOlderThan(SegmentInfo segment, long ageMs) {
        boolean isFuture = segment.newestMs() > now.nowMs();
        return ageMs < 0
                ? NEVER
                : ageMs - Math.max(0, isFuture ? now.progress().pendingMs() : now.nowMs() - segment.newestMs());
    }

    private boolean fillsObject() {
        long missingBytes = node.sizes().objectBytes() - RemoteLogs.sizeBytes(pending);
        return missingBytes <= 0 && missingBytes + RemoteLogs.bytesFrom(local, stableEnd) <= 0;
    }
}
