package io.chronik.tiers.upkeep;

import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.format.BlockIndex;
import io.chronik.tiers.format.RemoteSegment;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Reads and verifies parts of a segment object. No method blocks.
record StoredSegment(ObjectStore store, RemoteSegment segment) {
    CompletableFuture<BlockIndex> index() {
        return bytes(segment.dataBytes(), segment.indexBytes()).thenApply(bytes -> BlockIndex.decode(bytes, segment));
    }

    /// The first of `blocks`, and as many more as fit into `maxBytes`.
    static List<BlockIndex.Block> window(List<BlockIndex.Block> blocks, long maxBytes) {
        int count = 1;
        while (count < blocks.size() && sizeBytes(blocks.subList(0, count + 1)) <= maxBytes) count++;
        return blocks.subList(0, count);
    }

    /// `blocks` are adjacent.
    CompletableFuture<byte[]> read(List<BlockIndex.Block> blocks) {
        int position = blocks.getFirst().position();
        return bytes(position, sizeBytes(blocks)).thenApply(bytes -> {
            for (BlockIndex.Block block : blocks) {
                if (block.matches(ByteBuffer.wrap(bytes).slice(block.position() - position, block.sizeBytes())))
                    continue;
                throw new StoreFailure(
                        StoreFailure.Kind.DAMAGED_OBJECT,
                        store.url() + "/" + segment.key() + " has a wrong checksum at offset " + block.baseOffset()
                                + ".");
            }
            return bytes;
        });
    }

    private static int sizeBytes(List<BlockIndex.Block> blocks) {
        return blocks.getLast().position()
                + blocks.getLast().sizeBytes()
                - blocks.getFirst().position();
    }

    private CompletableFuture<byte[]> bytes(long position, int sizeBytes) {
        byte[][] parts = new byte[1][];
        return store.read(segment.key(), position, new int[] {sizeBytes}, (_, part) -> parts[0] = part)
                .thenApply(_ -> parts[0]);
    }
}
