package io.chronik.tiers.restore.time;

import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.backup.point.PartitionKey;
import io.chronik.tiers.backup.point.PointDetails;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.restore.load.CopyReader;
import io.chronik.tiers.restore.plan.RestoreSource;
import io.chronik.tiers.restore.plan.TopicPlanner;
import io.chronik.tiers.upkeep.UpkeepContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// One partition at a time, from its copies in successive points. Blocks on the store.
final class PartitionAtTime {
    final PartitionKey key;
    private final CopyReader reader;
    private final List<RestoreSource> sources;
    private final long timeMs;

    /// What the partition is known to have had before the time, whatever the timestamps of those records are.
    private final RemoteLog before;

    /// Each adds one more source.
    private final List<JoinedCopy> copies = new ArrayList<>();

    private final long timeEndOffset;
    final HiddenRecords hidden;
    private TopicPlanner.@Nullable Cut cut;

    PartitionAtTime(CopyReader reader, List<RestoreSource> sources, PartitionKey key, long timeMs) {
        this.reader = reader;
        this.sources = sources;
        this.key = key;
        this.timeMs = timeMs;
        this.before = sources.getFirst().point().timeMs() <= timeMs ? logOf(sources.getFirst()) : RemoteLog.NONE;
        for (RestoreSource source : sources) {
            RemoteLog log = logOf(source);
            JoinedCopy copy = new JoinedCopy(log, reader.segments(log, log.startOffset()));
            copies.add(copies.isEmpty() ? copy : copies.getLast().then(copy));
        }
        findEnd(before.endOffset(), Long.MAX_VALUE);
        timeEndOffset = endOffset();
        hidden = new HiddenRecords(
                timeEndOffset, timeMs, sources.getLast().point().timeMs());
    }

    /// Fills and returns [#hidden]. The restore needs none of the records that this reads.
    HiddenRecords searchHidden() {
        long copyEndOffset = copies.getLast().log().endOffset();
        try {
            if (timeEndOffset < copyEndOffset) readFrom(timeEndOffset, hidden);
        } catch (StoreFailure e) {
            if (!UpkeepContext.isDamage(e)) throw e;
            hidden.onDamage(copyEndOffset);
        }
        return hidden;
    }

    private void readFrom(long offset, CopyReader.BlockSink sink) {
        reader.read(
                copies.getLast().segments().stream()
                        .filter(segment -> segment.endOffset() > offset)
                        .toList(),
                offset,
                sink);
    }

    /// Whether a point has other records at the same offsets than the one before.
    boolean hasTwoHistories() {
        for (int i = 1; i < sources.size(); i++) {
            RemoteLog earlier = logOf(sources.get(i - 1));
            RemoteLog later = logOf(sources.get(i));
            if (earlier.isEmpty() || later.isEmpty() || later.lastEpoch() <= earlier.lastEpoch()) continue;
            long lastOffset = Math.min(earlier.endOffset(), later.endOffset()) - 1;
            if (reader.manifest(later).epochs().epochAt(lastOffset).orElse(-1) > earlier.lastEpoch()) return true;
        }
        return false;
    }

    private void findEnd(long floorOffset, long limitOffset) {
        cut = TimeCut.find(
                        reader,
                        copies.getLast(),
                        new TimeCut.Bounds(timeMs, sources.getLast().point().timeMs(), floorOffset, limitOffset))
                .orElse(null);
    }

    long endOffset() {
        return cut == null ? copies.getLast().log().endOffset() : cut.endOffset();
    }

    /// The oldest that reaches the end, because it has lost the least to compaction.
    JoinedCopy copy() {
        return copies.get(sourceIndex());
    }

    private int sourceIndex() {
        int index = 0;
        while (copies.get(index).log().endOffset() < endOffset()) index++;
        return index;
    }

    /// Empty if [#copy] can be used whole. A joined copy is always downloaded, which needs no leader epochs.
    Optional<TopicPlanner.Cut> cut() {
        RemoteLog log = copy().log();
        if (endOffset() < log.endOffset()) return Optional.ofNullable(cut);
        return log.equals(logOf(sources.get(sourceIndex())))
                ? Optional.empty()
                : Optional.of(new TopicPlanner.Cut(log.endOffset(), log.sizeBytes(), log.open(), completeMs()));
    }

    long completeMs() {
        return Math.min(timeMs, sources.getLast().completeMs(key.topicId(), key.index()));
    }

    boolean mayBeTransactional() {
        PointDetails details = sources.getLast().point().details();
        return !details.isCut() || details.traitsOf(key).isTransactional();
    }

    CommitScan scanCommits(int maxCommits) {
        JoinedCopy all = copies.getLast();
        long fromOffset = Math.max(before.endOffset(), all.log().startOffset());
        CommitScan scan = new CommitScan(fromOffset, before.open(), endOffset(), maxCommits);
        readFrom(fromOffset, scan);
        return scan;
    }

    void endAt(long offset) {
        if (offset < endOffset()) findEnd(offset, offset);
    }

    /// Whether the copy may lack values because they were overwritten after the time. A copy that has only grown
    /// since the point before is complete, because compaction waits for uploads.
    boolean isCompactedTooFar() {
        int index = sourceIndex();
        RestoreSource source = sources.get(index);
        RemoteLog log = logOf(source);
        if (!log.compacted() || endOffset() == log.endOffset()) return false;
        PointDetails details = source.point().details();
        // The records of a transaction that is open at the end are aborted, so they replace nothing.
        long stableEnd = Stream.ofNullable(cut)
                .flatMap(end -> end.open().stream())
                .mapToLong(RemoteLog.OpenTransaction::firstOffset)
                .reduce(endOffset(), Math::min);
        if (details.isCut() && details.traitsOf(key).cleanEndOffset() <= stableEnd) return false;
        return !GrowthCheck.hasOnlyGrown(
                reader, index == 0 ? RemoteLog.NONE : copies.get(index - 1).log(), copy(), endOffset());
    }

    /// The records that were deleted before any of the points had them.
    List<JoinedCopy.Gap> gaps() {
        return copies.getLast()
                .gaps(
                        before.startOffset(),
                        cut == null ? logOf(sources.getLast()).endOffset() : endOffset());
    }

    /// The records with earlier timestamps that [#endAt] has left out.
    List<JoinedCopy.Gap> leftOut() {
        return endOffset() < timeEndOffset ? List.of(new JoinedCopy.Gap(endOffset(), timeEndOffset)) : List.of();
    }

    /// The last records, if their timestamps are older than the point before, which lacks them. Such timestamps
    /// do not say when they were written.
    List<JoinedCopy.Gap> backdated() {
        RestoreSource first = sources.getFirst();
        long fromOffset = Math.max(before.endOffset(), copy().log().startOffset());
        long endOffset = endOffset();
        if (first.point().timeMs() > timeMs || fromOffset >= endOffset) return List.of();
        long earliestMs = first.point().completeMs(key.topicId(), key.index());
        AtomicLong datedEnd = new AtomicLong(fromOffset);
        for (RemoteSegment segment : copy().segments().reversed()) {
            if (segment.endOffset() <= datedEnd.get()) break;
            if (segment.baseOffset() >= endOffset || segment.maxTimestamp() < earliestMs) continue;
            reader.read(List.of(segment), fromOffset, (batches, blockEnd) -> {
                for (RecordBatch batch : MemoryRecords.readableRecords(batches).batches()) {
                    if (batch.nextOffset() <= endOffset && batch.maxTimestamp() >= earliestMs)
                        datedEnd.accumulateAndGet(batch.nextOffset(), Math::max);
                }
                return blockEnd < endOffset;
            });
        }
        return datedEnd.get() < endOffset ? List.of(new JoinedCopy.Gap(datedEnd.get(), endOffset)) : List.of();
    }

    /// The restored records that were deleted between the points, before or after the time.
    List<JoinedCopy.Gap> deletedSince() {
        long startOffset = copy().log().startOffset();
        long laterOffset = Math.min(endOffset(), logOf(sources.getLast()).startOffset());
        return laterOffset > startOffset ? List.of(new JoinedCopy.Gap(startOffset, laterOffset)) : List.of();
    }

    private RemoteLog logOf(RestoreSource source) {
        return source.remoteLog(key.topicId(), key.index());
    }
}
