package io.chronik.tiers.read;

import io.chronik.log.read.LogSlice;
import io.chronik.log.segment.LogDamaged;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The records of a response that waits for its peer. If the peer does not read and other readers need the room, the
/// cache evicts the blocks, and they are downloaded again when the peer goes on. For one thread at a time.
final class UnsentSlice implements LogSlice {
    private final BlockCache cache;
    private final List<BlockSlice.Piece> pieces;
    private final long baseOffset;
    private final long filePosition;
    private final int sizeBytes;

    /// Takes over `pinned`.
    UnsentSlice(BlockSlice pinned) {
        this.cache = pinned.cache();
        this.pieces = new ArrayList<>(pinned.pieces());
        this.baseOffset = pinned.baseOffset();
        this.filePosition = pinned.filePosition();
        this.sizeBytes = pinned.sizeBytes();
        for (BlockSlice.Piece piece : pieces) cache.hold(piece.block());
    }

    @Override
    public void copyTo(int from, ByteBuffer target) throws IOException {
        for (int i = 0; i < pieces.size() && target.hasRemaining(); i++) {
            BlockSlice.Piece piece = pieces.get(i);
            if (from < piece.sizeBytes()) {
                Part block = pin(piece.block());
                try {
                    int count = Math.min(piece.sizeBytes() - from, target.remaining());
                    target.put(block.batches().slice(piece.position() + from, count));
                } finally {
                    pieces.set(i, new BlockSlice.Piece(block, piece.position(), piece.sizeBytes()));
                    cache.hold(block);
                }
            }
            from = Math.max(0, from - piece.sizeBytes());
        }
    }

    private Part pin(Part held) throws IOException {
        try {
            return cache.pinHeld(held);
        } catch (LogDamaged gone) {
            throw new IOException(gone.getMessage(), gone);
        }
    }

    @Override
    public ByteBuffer copy() throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(sizeBytes);
        copyTo(0, bytes);
        return bytes.flip();
    }

    @Override
    public LogSlice part(int from, int partBytes, long partOffset) {
        throw new UnsupportedOperationException("a response is not divided");
    }

    @Override
    public int sizeBytes() {
        return sizeBytes;
    }

    @Override
    public long baseOffset() {
        return baseOffset;
    }

    @Override
    public long filePosition() {
        return filePosition;
    }

    @Override
    public Optional<FileChannel> channel() {
        return Optional.empty();
    }

    @Override
    public void close() {
        for (BlockSlice.Piece piece : pieces) cache.release(piece.block());
    }
}
