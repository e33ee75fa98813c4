package io.chronik.tiers.format;

import io.chronik.base.Invariant;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.batch.GapBatch;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.metadata.tier.RemoteLog.OpenTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

/// Describes a segment object from its batches, of which it keeps no bytes. It verifies each batch, divides them into
/// blocks, and follows the transactions and leader epochs.
public final class SegmentBuilder {
    private final long baseOffset;
    private final int maxBlockBytes;
    private final Map<Long, OpenTransaction> open = new LinkedHashMap<>();
    private final List<BlockIndex.Block> blocks = new ArrayList<>();
    private final List<BlockIndex.Abort> aborts = new ArrayList<>();
    private final CRC32C blockCrc = new CRC32C();
    private LeaderEpochHistory epochs = LeaderEpochHistory.EMPTY;
    private long endOffset;
    private int sizeBytes;
    private boolean lacksTimestamps;
    private int blockBytes;
    private long blockTimestamp = -1;

    /// The object consists of the batches that were added, followed by `indexBytes`.
    ///
    /// @param crc32c of the whole object
    /// @param open the transactions that are open at the segment's end, by first offset
    /// @param epochs of the segment's batches
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    public record Built(
            RemoteSegment segment,
            BlockIndex index,
            byte[] indexBytes,
            int crc32c,
            List<OpenTransaction> open,
            LeaderEpochHistory epochs) {}

    /// A batch must not be copied, because it is corrupt or out of order.
    public static final class BadBatch extends RuntimeException {
        private static final long serialVersionUID = 1L;

        BadBatch(long offset, String why) {
            super("The batch at offset " + offset + " " + why + ".");
        }
    }

    /// `open` are the transactions that are open at `baseOffset`, by first offset.
    public SegmentBuilder(long baseOffset, List<OpenTransaction> open) {
        this(baseOffset, open, BlockIndex.BLOCK_BYTES);
    }

    public SegmentBuilder(long baseOffset, List<OpenTransaction> open, int maxBlockBytes) {
        this.maxBlockBytes = maxBlockBytes;
        this.baseOffset = baseOffset;
        this.endOffset = baseOffset;
        for (OpenTransaction transaction : open) this.open.put(transaction.producerId(), transaction);
    }

    /// Adds the whole batches that remain in the buffer, and does not change its position. After a [BadBatch] the
    /// builder must not be used.
    public void add(ByteBuffer batches) {
        int unsummed = batches.position();
        for (int at = unsummed; at < batches.limit(); ) {
            verify(batches, at);
            int size = (int) BatchHeader.sizeBytes(batches, at);
            if (blockBytes > 0 && size > maxBlockBytes - blockBytes) {
                blockCrc.update(batches.slice(unsummed, at - unsummed));
                unsummed = at;
                endBlock();
            }
            follow(batches, at);
            blockBytes += size;
            sizeBytes = Math.addExact(sizeBytes, size);
            at += size;
        }
        blockCrc.update(batches.slice(unsummed, batches.limit() - unsummed));
    }

    public long endOffset() {
        return endOffset;
    }

    public int sizeBytes() {
        return sizeBytes;
    }

    /// Call it once, after at least one batch. `leaderEpoch`, `generation` and `id` are those of the [ObjectKey].
    public Built build(Location location, int leaderEpoch, long generation, long id, long nowMs) {
        Invariant.check(blockBytes > 0, "a segment has a batch");
        endBlock();
        BlockIndex index = new BlockIndex(blocks, aborts);
        byte[] indexBytes = index.encode();
        long maxTimestamp =
                blocks.stream().mapToLong(BlockIndex.Block::maxTimestamp).max().orElseThrow();
        RemoteSegment segment = new RemoteSegment(
                location,
                baseOffset,
                leaderEpoch,
                generation,
                id,
                endOffset,
                sizeBytes,
                indexBytes.length,
                maxTimestamp,
                lacksTimestamps || maxTimestamp < 0 ? Math.max(maxTimestamp, nowMs) : maxTimestamp,
                aborts.stream().mapToLong(BlockIndex.Abort::firstOffset).min().orElse(RemoteSegment.NONE),
                open.values().stream()
                        .mapToLong(OpenTransaction::firstOffset)
                        .min()
                        .orElse(RemoteSegment.NONE));
        return new Built(segment, index, indexBytes, index.objectCrc32c(), List.copyOf(open.values()), epochs);
    }

    private void verify(ByteBuffer batches, int at) {
        if (!BatchHeader.isWhole(batches, at)) throw new BadBatch(endOffset, "is incomplete or has a corrupt header");
        if (!BatchHeader.hasValidCrc(batches, at)) throw new BadBatch(endOffset, "has a wrong checksum");
        boolean overlaps = sizeBytes > 0 && BatchHeader.baseOffset(batches, at) < endOffset;
        if (overlaps || BatchHeader.lastOffset(batches, at) < endOffset)
            throw new BadBatch(endOffset, "is out of order");
    }

    private void follow(ByteBuffer batches, int at) {
        long offset = BatchHeader.baseOffset(batches, at);
        long timestamp = BatchHeader.maxTimestamp(batches, at);
        epochs = epochs.begin(BatchHeader.leaderEpoch(batches, at), Math.max(offset, baseOffset));
        endOffset = BatchHeader.lastOffset(batches, at) + 1;
        blockTimestamp = Math.max(blockTimestamp, timestamp);
        lacksTimestamps |= timestamp < 0 && !GapBatch.isAt(batches, at);
        if (BatchHeader.isControl(batches, at)) {
            followMarker(batches, at);
        } else if (BatchHeader.isTransactional(batches, at) && BatchHeader.recordCount(batches, at) > 0) {
            long producerId = BatchHeader.producerId(batches, at);
            OpenTransaction known = open.get(producerId);
            long firstOffset = known == null ? offset : known.firstOffset();
            open.put(producerId, new OpenTransaction(producerId, BatchHeader.producerEpoch(batches, at), firstOffset));
        }
    }

    private void followMarker(ByteBuffer batches, int at) {
        EndMarker.Written written = EndMarker.read(batches, at);
        if (written == null && !EndMarker.isEmptied(batches, at)) return;
        long producerId = BatchHeader.producerId(batches, at);
        OpenTransaction ended = open.remove(producerId);
        if (written == null || !written.marker().aborts()) return;
        long firstOffset = ended == null ? RemoteSegment.NONE : ended.firstOffset();
        EndMarker.Began began = written.began();
        if (began != null) firstOffset = Math.min(firstOffset, began.firstOffset());
        if (firstOffset < written.offset()) aborts.add(new BlockIndex.Abort(producerId, firstOffset, written.offset()));
    }

    private void endBlock() {
        long blockOffset = blocks.isEmpty() ? baseOffset : blocks.getLast().endOffset();
        blocks.add(new BlockIndex.Block(
                sizeBytes - blockBytes, blockBytes, blockOffset, endOffset, blockTimestamp, (int) blockCrc.getValue()));
        blockCrc.reset();
        blockBytes = 0;
        blockTimestamp = -1;
    }
}
