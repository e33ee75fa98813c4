package io.chronik.tiers.read;

import io.chronik.base.Cap;
import io.chronik.log.batch.BatchHeader;
import io.chronik.tiers.format.RemoteSegment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;

/// Cuts the slice of one read out of consecutive blocks. It waits for the first block only.
final class SliceCutter {
    /// Bounds the work of a read over very small segments.
    private static final Cap MAX_BLOCKS = Cap.of("tiers.slice-blocks", 64, 1);

    private final RemoteReads.Context context;
    private final TopicIdPartition partition;
    private final long limitOffset;
    private final boolean atLeastOne;
    private final List<BlockSlice.Piece> pieces = new ArrayList<>(2);

    private long baseOffset;
    private long offset;
    private long leftBytes;
    private long windowBytes;

    SliceCutter(
            RemoteReads.Context context,
            TopicIdPartition partition,
            long fromOffset,
            long limitOffset,
            int maxBytes,
            boolean atLeastOne) {
        this.context = context;
        this.partition = partition;
        this.limitOffset = limitOffset;
        this.atLeastOne = atLeastOne;
        this.baseOffset = fromOffset;
        this.offset = fromOffset;
        this.leftBytes = maxBytes;
    }

    /// The first of `segments` ends above the offset. Nothing is read ahead from `localStartOffset` on.
    BlockSlice cut(List<RemoteSegment> segments, long localStartOffset) {
        BlockCache cache = context.cache();
        int index = 0;
        Part block = cache.pin(partition, segments.getFirst(), offset);
        while (block != null && take(block)) {
            if (offset >= segments.get(index).endOffset()) index++;
            boolean goesOn =
                    index < segments.size() && offset < localStartOffset && !MAX_BLOCKS.isReachedBy(pieces.size());
            block = goesOn ? cache.pinIfLoaded(segments.get(index), offset) : null;
        }
        if (windowBytes > 0 && offset < localStartOffset)
            cache.readAhead(partition, segments.subList(index, segments.size()), offset, localStartOffset, windowBytes);
        return new BlockSlice(cache, pieces, baseOffset, offset);
    }

    /// Takes over the pin. Returns whether the slice includes the block's last batch.
    private boolean take(Part block) {
        ByteBuffer batches = block.batches();
        int start = 0;
        while (start < batches.limit() && BatchHeader.lastOffset(batches, start) < offset)
            start += (int) BatchHeader.sizeBytes(batches, start);
        int end = start;
        while (end < batches.limit() && BatchHeader.lastOffset(batches, end) < limitOffset) {
            int sizeBytes = (int) BatchHeader.sizeBytes(batches, end);
            boolean isFirst = pieces.isEmpty() && end == start;
            if (sizeBytes > leftBytes && !(isFirst && atLeastOne)) break;
            if (isFirst) baseOffset = BatchHeader.baseOffset(batches, end);
            offset = BatchHeader.lastOffset(batches, end) + 1;
            leftBytes -= sizeBytes;
            end += sizeBytes;
        }
        if (end == start) {
            context.cache().unpin(block);
            return false;
        }
        boolean toItsEnd = end == batches.limit();
        pieces.add(new BlockSlice.Piece(block, start, end - start));
        context.cache().onRead(block, toItsEnd);
        windowBytes = context.streaks().onRead(partition, block.block(), toItsEnd);
        return toItsEnd;
    }
}
