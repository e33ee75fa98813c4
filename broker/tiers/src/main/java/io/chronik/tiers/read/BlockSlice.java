package io.chronik.tiers.read;

import static java.util.Objects.requireNonNull;

import io.chronik.log.read.LogSlice;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Batches in cached blocks, which stay pinned until the slice is closed. `endOffset` is an upper bound.
record BlockSlice(BlockCache cache, List<Piece> pieces, long baseOffset, long endOffset) implements LogSlice {
    record Piece(Part block, int position, int sizeBytes) {}

    @Override
    public int sizeBytes() {
        int sizeBytes = 0;
        for (Piece piece : pieces) sizeBytes += piece.sizeBytes;
        return sizeBytes;
    }

    @Override
    public long filePosition() {
        return pieces.isEmpty() ? 0 : pieces.getFirst().block.position() + pieces.getFirst().position;
    }

    @Override
    public boolean isInMemory() {
        return true;
    }

    @Override
    public Optional<FileChannel> channel() {
        return Optional.empty();
    }

    @Override
    public void copyTo(int from, ByteBuffer target) {
        for (Piece piece : within(from, target.remaining()))
            target.put(requireNonNull(piece.block.bytes), piece.position, piece.sizeBytes);
    }

    @Override
    public ByteBuffer copy() {
        ByteBuffer bytes = ByteBuffer.allocate(sizeBytes());
        copyTo(0, bytes);
        return bytes.flip();
    }

    @Override
    public LogSlice part(int from, int sizeBytes, long partOffset) {
        List<Piece> some = within(from, sizeBytes);
        for (Piece piece : some) cache.pinAgain(piece.block);
        return new BlockSlice(cache, some, partOffset, endOffset);
    }

    @Override
    public LogSlice forSlowPeer() {
        return new UnsentSlice(this);
    }

    private List<Piece> within(int from, int maxBytes) {
        List<Piece> found = new ArrayList<>(2);
        for (Piece piece : pieces) {
            int sizeBytes = Math.min(piece.sizeBytes - from, maxBytes);
            if (sizeBytes > 0) {
                found.add(new Piece(piece.block, piece.position + from, sizeBytes));
                maxBytes -= sizeBytes;
            }
            from = Math.max(0, from - piece.sizeBytes);
        }
        return found;
    }

    @Override
    public void close() {
        for (Piece piece : pieces) cache.unpin(piece.block);
    }
}
