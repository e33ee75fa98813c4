package io.chronik.tiers.restore.load;

import static io.chronik.tiers.backup.point.BackupPoints.await;

import io.chronik.base.Cap;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.format.BlockIndex;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.store.Manifests;
import io.chronik.tiers.store.Stores;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Reads the batches of segments in order, and verifies their checksums. It holds at most [#WINDOW_BYTES], or one
/// batch. Small segments, of which a quiet partition has many, are requested together. Blocks, and throws
/// [StoreFailure].
public record CopyReader(Stores stores) {
    static final int WINDOW_BYTES = 4 << 20;
    private static final Cap MAX_REQUESTS = Cap.of("tiers.restore-requests", 16, 1);

    public interface BlockSink {
        /// `batches` cover the offsets up to `endOffset`, and belong to the sink. Returns false to end the read.
        boolean accept(ByteBuffer batches, long endOffset);
    }

    /// The segments of `log` that end above `offset` and begin below its end.
    public List<RemoteSegment> segments(RemoteLog log, long offset) {
        if (log.isEmpty()) return List.of();
        ObjectAddress address = log.manifest().orElseThrow();
        Manifest manifest = manifest(log);
        List<RemoteSegment> all = manifest.segments();
        if (all.isEmpty() || all.getLast().endOffset() < log.endOffset()) {
            throw damaged(address, "it ends before offset " + log.endOffset());
        }
        return manifest.segmentsFrom(offset).stream()
                .takeWhile(segment -> segment.baseOffset() < log.endOffset())
                .toList();
    }

    /// The manifest of a copy that is not empty.
    public Manifest manifest(RemoteLog log) {
        return await(new Manifests(stores).read(log.manifest().orElseThrow()));
    }

    /// Begins with the block that has `offset`.
    public void read(List<RemoteSegment> segments, long offset, BlockSink sink) {
        boolean goesOn = true;
        for (int next = 0; goesOn && next < segments.size(); ) {
            List<RemoteSegment> small = window(segments.subList(next, segments.size()));
            goesOn = small.isEmpty() ? readInParts(segments.get(next), offset, sink) : readWhole(small, offset, sink);
            next += Math.max(1, small.size());
        }
    }

    private static List<RemoteSegment> window(List<RemoteSegment> segments) {
        int count = 0;
        for (long bytes = 0; count < MAX_REQUESTS.limit(segments.size()); count++) {
            bytes += segments.get(count).objectBytes();
            if (bytes > WINDOW_BYTES) break;
        }
        return segments.subList(0, count);
    }

    private boolean readWhole(List<RemoteSegment> segments, long offset, BlockSink sink) {
        List<CompletableFuture<byte[][]>> reads = segments.stream()
                .map(segment -> parts(segment, 0, segment.dataBytes(), segment.indexBytes()))
                .toList();
        for (int i = 0; i < segments.size(); i++) {
            byte[][] parts = await(reads.get(i));
            BlockIndex index = BlockIndex.decode(parts[1], segments.get(i));
            if (!pass(
                    segments.get(i),
                    index.blocks().subList(index.blockAt(offset), index.blocks().size()),
                    parts[0],
                    0,
                    sink)) return false;
        }
        return true;
    }

    private boolean readInParts(RemoteSegment segment, long offset, BlockSink sink) {
        BlockIndex index =
                BlockIndex.decode(await(parts(segment, segment.dataBytes(), segment.indexBytes()))[0], segment);
        List<BlockIndex.Block> blocks = index.blocks();
        for (int from = index.blockAt(offset), to; from < blocks.size(); from = to) {
            int position = blocks.get(from).position();
            int bytes = blocks.get(from).sizeBytes();
            for (to = from + 1; to < blocks.size() && bytes + blocks.get(to).sizeBytes() <= WINDOW_BYTES; to++)
                bytes += blocks.get(to).sizeBytes();
            if (!pass(segment, blocks.subList(from, to), await(parts(segment, position, bytes))[0], position, sink))
                return false;
        }
        return true;
    }

    /// `data` are the segment's bytes from `position` on.
    private static boolean pass(
            RemoteSegment segment, List<BlockIndex.Block> blocks, byte[] data, int position, BlockSink sink) {
        for (BlockIndex.Block block : blocks) {
            ByteBuffer batches = ByteBuffer.wrap(data).slice(block.position() - position, block.sizeBytes());
            if (!block.matches(batches))
                throw damaged(
                        segment.address(),
                        "the checksum of the batches from offset " + block.baseOffset() + " is wrong");
            if (!sink.accept(batches, block.endOffset())) return false;
        }
        return true;
    }

    private CompletableFuture<byte[][]> parts(RemoteSegment segment, long position, int... sizes) {
        byte[][] parts = new byte[sizes.length][];
        return stores.of(segment.location().url())
                .read(segment.key(), position, sizes, (index, part) -> parts[index] = part)
                .thenApply(_ -> parts);
    }

    private static StoreFailure damaged(ObjectAddress address, String why) {
        String store = address.url().isEmpty() ? "" : address.url() + "/";
        return new StoreFailure(
                StoreFailure.Kind.DAMAGED_OBJECT, "the object " + store + address.key() + " is damaged: " + why);
    }
}
