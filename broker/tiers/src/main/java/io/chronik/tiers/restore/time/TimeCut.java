package io.chronik.tiers.restore.time;

import io.chronik.log.batch.BatchHeader;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.restore.load.CopyReader;
import io.chronik.tiers.restore.plan.TopicPlanner;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds where a partition's copy ends for a restore to a time. It reads the segment that has the end, from the start
/// of the oldest transaction that may be open there.
final class TimeCut implements CopyReader.BlockSink {
    /// The copy ends before the first batch from `floorOffset` on with a timestamp after `timeMs`, and at
    /// `limitOffset` at the latest. A timestamp after `copiedMs` is wrong, so an earlier one behind it overrules
    /// it.
    record Bounds(long timeMs, long copiedMs, long floorOffset, long limitOffset) {
        boolean excludes(long endOffset, long maxTimestamp) {
            return endOffset > limitOffset || (endOffset > floorOffset && maxTimestamp > timeMs);
        }
    }

    private final Bounds bounds;
    private final RemoteLog copy;
    /// The base offset of the segment that has the cut, or the log start offset if that is higher.
    private final long searchOffset;
    private final Map<Long, RemoteLog.OpenTransaction> open = new LinkedHashMap<>();
    private long sizeBytes;
    private TopicPlanner.@Nullable Cut cut;

    private TimeCut(Bounds bounds, RemoteLog copy, long searchOffset, long sizeBytes) {
        this.bounds = bounds;
        this.copy = copy;
        this.searchOffset = searchOffset;
        this.sizeBytes = sizeBytes;
    }

    /// Empty if the copy has no later batch. Blocks on the store.
    static Optional<TopicPlanner.Cut> find(CopyReader reader, JoinedCopy joined, Bounds bounds) {
        RemoteLog copy = joined.log();
        List<RemoteSegment> segments = joined.segments();
        List<RemoteSegment> before = segments.stream()
                .takeWhile(segment -> !bounds.excludes(segment.endOffset(), segment.maxTimestamp()))
                .toList();
        if (before.size() == segments.size()) return Optional.empty();
        long searchOffset =
                Math.max(copy.startOffset(), segments.get(before.size()).baseOffset());
        long fromOffset = before.isEmpty()
                ? searchOffset
                : Math.clamp(before.getLast().openFrom(), copy.startOffset(), searchOffset);
        TimeCut search = new TimeCut(
                bounds,
                copy,
                searchOffset,
                before.stream().mapToLong(RemoteSegment::dataBytes).sum());
        reader.read(
                segments.stream()
                        .filter(segment -> segment.endOffset() > fromOffset)
                        .toList(),
                fromOffset,
                search);
        return Optional.ofNullable(search.cut);
    }

    @Override
    public boolean accept(ByteBuffer batches, long endOffset) {
        for (int at = batches.position();
                BatchHeader.isWhole(batches, at);
                at += (int) BatchHeader.sizeBytes(batches, at)) {
            long baseOffset = BatchHeader.baseOffset(batches, at);
            long lastOffset = BatchHeader.lastOffset(batches, at);
            if (lastOffset < copy.startOffset()) continue;
            if (baseOffset >= copy.endOffset()) return false;
            long timestampMs = BatchHeader.maxTimestamp(batches, at);
            if (bounds.excludes(lastOffset + 1, timestampMs)) {
                if (cut == null)
                    cut = new TopicPlanner.Cut(
                            Math.max(baseOffset, copy.startOffset()),
                            sizeBytes,
                            List.copyOf(open.values()),
                            bounds.timeMs);
                if (timestampMs <= bounds.copiedMs || lastOffset >= bounds.limitOffset) return false;
            } else cut = null;
            if (lastOffset >= searchOffset) sizeBytes += BatchHeader.sizeBytes(batches, at);
            long producerId = BatchHeader.producerId(batches, at);
            if (BatchHeader.isControl(batches, at)) open.remove(producerId);
            else if (BatchHeader.isTransactional(batches, at)) {
                open.putIfAbsent(
                        producerId,
                        new RemoteLog.OpenTransaction(producerId, BatchHeader.producerEpoch(batches, at), baseOffset));
            }
        }
        return true;
    }
}
