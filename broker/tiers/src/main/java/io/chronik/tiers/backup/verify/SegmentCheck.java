package io.chronik.tiers.backup.verify;

import static java.util.Objects.requireNonNull;

import io.chronik.log.batch.BatchHeader;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.format.BlockIndex;
import io.chronik.tiers.format.RemoteSegment;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Reads one segment object, and checks its index, blocks and batches.
final class SegmentCheck {
    private final RemoteSegment segment;

    // Written by one thread of the store at a time, and read when its request has completed.
    private long nextOffset = Long.MIN_VALUE;
    private long records;
    private @Nullable String defect;

    private SegmentCheck(RemoteSegment segment) {
        this.segment = segment;
    }

    /// Returns the number of records. Blocks.
    ///
    /// @throws StoreFailure if the object is missing, damaged or unreadable
    static long read(ObjectStore store, RemoteSegment segment) {
        AtomicReference<byte[]> index = new AtomicReference<>();
        BackupPoints.await(store.read(
                segment.key(), segment.dataBytes(), new int[] {segment.indexBytes()}, (_, part) -> index.set(part)));
        List<BlockIndex.Block> blocks =
                BlockIndex.decode(requireNonNull(index.get()), segment).blocks();
        int[] sizes = blocks.stream().mapToInt(BlockIndex.Block::sizeBytes).toArray();
        SegmentCheck check = new SegmentCheck(segment);
        BackupPoints.await(store.read(segment.key(), 0, sizes, (at, part) -> check.onBlock(blocks.get(at), part)));
        if (check.defect != null) throw new StoreFailure(StoreFailure.Kind.DAMAGED_OBJECT, check.defect);
        return check.records;
    }

    private void onBlock(BlockIndex.Block block, byte[] bytes) {
        if (defect != null) return;
        defect = defectOf(block, ByteBuffer.wrap(bytes))
                .map(why -> "the block with the offsets " + block.baseOffset() + " to " + (block.endOffset() - 1) + " "
                        + why)
                .orElse(null);
    }

    private Optional<String> defectOf(BlockIndex.Block block, ByteBuffer batches) {
        if (!block.matches(batches)) return Optional.of("has a wrong checksum");
        for (int at = 0; at < batches.limit(); at += (int) BatchHeader.sizeBytes(batches, at)) {
            if (!BatchHeader.isWhole(batches, at)) return Optional.of("has an incomplete batch");
            long baseOffset = BatchHeader.baseOffset(batches, at);
            if (!BatchHeader.hasValidCrc(batches, at)) {
                return Optional.of("has a batch with a wrong checksum at offset " + baseOffset);
            }
            long endOffset = BatchHeader.lastOffset(batches, at) + 1;
            if (baseOffset < nextOffset || endOffset <= segment.baseOffset() || endOffset > block.endOffset()) {
                return Optional.of("has a batch out of order at offset " + baseOffset);
            }
            nextOffset = endOffset;
            records += BatchHeader.recordCount(batches, at);
        }
        return Optional.empty();
    }
}
