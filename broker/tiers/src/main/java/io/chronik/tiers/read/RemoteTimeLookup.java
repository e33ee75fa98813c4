package io.chronik.tiers.read;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.BatchTimes;
import io.chronik.log.read.LogView;
import io.chronik.tiers.format.BlockIndex;
import io.chronik.tiers.format.RemoteSegment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;

/// Finds records by timestamp among the offsets [startOffset, endOffset) of `segments`. It loads only the indexes and
/// blocks whose largest timestamp allows an answer. Its methods throw [NotLoaded] or [LogDamaged].
record RemoteTimeLookup(
        RemoteReads.Context context,
        TopicIdPartition partition,
        List<RemoteSegment> segments,
        long startOffset,
        long endOffset) {
    private record Searched(Optional<LogView.TimestampAndOffset> found, long maxTimestamp) {}

    Optional<LogView.TimestampAndOffset> firstAtOrAfter(long timestampMs) {
        for (RemoteSegment segment : segments) {
            if (segment.baseOffset() >= endOffset) break;
            if (segment.maxTimestamp() < timestampMs) continue;
            for (BlockIndex.Block block : blocksOf(segment)) {
                if (block.maxTimestamp() < timestampMs) continue;
                SearchedBlocks.Range range = rangeOf(segment, block);
                SearchedBlocks.Known known = context.searched().of(range);
                if (known != null && known.noneFromMs() <= timestampMs) continue;
                var found = search(range, timestampMs).found;
                if (found.isPresent()) return found;
            }
        }
        return Optional.empty();
    }

    /// The largest timestamp of a record, or `floorMs` if none is larger.
    long maxTimestamp(long floorMs) {
        long max = floorMs;
        List<RemoteSegment> cut = new ArrayList<>(2);
        for (RemoteSegment segment : segments) {
            if (segment.baseOffset() >= endOffset) break;
            if (isWhole(segment.baseOffset(), segment.endOffset())) max = Math.max(max, segment.maxTimestamp());
            else cut.add(segment);
        }
        for (RemoteSegment segment : cut) {
            if (segment.maxTimestamp() <= max) continue;
            for (BlockIndex.Block block : blocksOf(segment).reversed()) {
                if (block.maxTimestamp() > max) max = Math.max(max, maxTimestamp(segment, block));
            }
        }
        return max;
    }

    /// Like [#maxTimestamp(long)], but it reads the blocks. Their indexes also count batches without records.
    long maxTimestampOfRecords(long floorMs) {
        long max = floorMs;
        for (RemoteSegment segment : segments.reversed()) {
            if (segment.baseOffset() >= endOffset || segment.maxTimestamp() <= max) continue;
            for (BlockIndex.Block block : blocksOf(segment).reversed()) {
                if (block.maxTimestamp() > max) max = Math.max(max, searchMaxTimestamp(segment, block));
            }
        }
        return max;
    }

    private long maxTimestamp(RemoteSegment segment, BlockIndex.Block block) {
        return isWhole(block.baseOffset(), block.endOffset())
                ? block.maxTimestamp()
                : searchMaxTimestamp(segment, block);
    }

    private long searchMaxTimestamp(RemoteSegment segment, BlockIndex.Block block) {
        SearchedBlocks.Range range = rangeOf(segment, block);
        SearchedBlocks.Known known = context.searched().of(range);
        return known == null ? search(range, Long.MAX_VALUE).maxTimestamp : known.maxTimestamp();
    }

    /// An upload from a start offset inside a batch has that whole batch, with the timestamps of its deleted records.
    private boolean isWhole(long from, long end) {
        return (from > startOffset || startOffset == 0) && end <= endOffset;
    }

    private List<BlockIndex.Block> blocksOf(RemoteSegment segment) {
        BlockIndex index = context.cache().index(partition, segment);
        int end = Math.min(index.blocks().size(), index.blockAt(endOffset - 1) + 1);
        return index.blocks().subList(index.blockAt(startOffset), end);
    }

    private SearchedBlocks.Range rangeOf(RemoteSegment segment, BlockIndex.Block block) {
        return new SearchedBlocks.Range(
                segment, Math.max(startOffset, block.baseOffset()), Math.min(endOffset, block.endOffset()));
    }

    private Searched search(SearchedBlocks.Range range, long timestampMs) {
        Part block = context.cache().pin(partition, range.segment(), range.fromOffset());
        try {
            ByteBuffer batches = block.batches();
            long max = -1;
            for (int at = 0; at < batches.limit(); at += (int) BatchHeader.sizeBytes(batches, at)) {
                if (BatchHeader.baseOffset(batches, at) >= endOffset) break;
                if (BatchHeader.lastOffset(batches, at) < startOffset) continue;
                max = Math.max(max, BatchTimes.maxTimestamp(batches, at, startOffset));
                if (BatchHeader.maxTimestamp(batches, at) < timestampMs) continue;
                var found = BatchTimes.firstAtOrAfter(batches, at, timestampMs, startOffset, endOffset);
                if (found.isPresent()) return new Searched(found, max);
            }
            context.searched().add(range, new SearchedBlocks.Known(max, timestampMs));
            return new Searched(Optional.empty(), max);
        } catch (IOException unreadable) {
            throw LogFailure.of("lookup by timestamp in " + range.segment().key(), unreadable);
        } finally {
            context.cache().onRead(block, false);
            context.cache().unpin(block);
        }
    }
}
