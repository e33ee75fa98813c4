package io.chronik.tiers.restore;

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

/// Finds where a partition's copy ends for a restore to a time: before the first batch with a later timestamp. It reads
/// the segment that has this batch, from the start of the oldest transaction that may be open there.
final class TimeCut implements CopyReader.BlockSink {
    private final long timeMs;
    private final RemoteLog copy;
    /// The base offset of the segment that has the cut, or the log start offset if that is higher.
    private final long searchOffset;
    private final Map<Long, RemoteLog.OpenTransaction> open = new LinkedHashMap<>();
    private long sizeBytes;
    private long cutOffset = -1;

    private TimeCut(long timeMs, RemoteLog copy, long searchOffset, long sizeBytes) {
        this.timeMs = timeMs;
        this.copy = copy;
        this.searchOffset = searchOffset;
        this.sizeBytes = sizeBytes;
    }

    /// Empty if the copy has no later batch. Blocks on the store.
    static Optional<TopicPlanner.Cut> find(CopyReader reader, RemoteLog copy, long timeMs) {
        List<RemoteSegment> segments = reader.segments(copy, copy.startOffset());
        List<RemoteSegment> before = segments.stream()
                .takeWhile(segment -> segment.maxTimestamp() <= timeMs)
                .toList();
        if (before.size() == segments.size()) return Optional.empty();
        long searchOffset =
                Math.max(copy.startOffset(), segments.get(before.size()).baseOffset());
        long fromOffset = before.isEmpty()
                ? searchOffset
                : Math.clamp(before.getLast().openFrom(), copy.startOffset(), searchOffset);
        TimeCut search = new TimeCut(
                timeMs,
                copy,
                searchOffset,
                before.stream().mapToLong(RemoteSegment::dataBytes).sum());
        reader.read(
                segments.stream()
                        .filter(segment -> segment.endOffset() > fromOffset)
                        .toList(),
                fromOffset,
                search);
        if (search.cutOffset < 0) return Optional.empty();
        return Optional.of(
                new TopicPlanner.Cut(search.cutOffset, search.sizeBytes, List.copyOf(search.open.values()), timeMs));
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
            if (BatchHeader.maxTimestamp(batches, at) > timeMs) {
                cutOffset = Math.max(baseOffset, copy.startOffset());
                return false;
            }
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
