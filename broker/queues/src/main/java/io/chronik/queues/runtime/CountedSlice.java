package io.chronik.queues.runtime;

import io.chronik.log.read.LogSlice;
import io.chronik.queues.deadletter.KeptReads;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Optional;

/// Batches on the heap that are sent in pieces, and are counted until then.
final class CountedSlice implements LogSlice {
    private final ByteBuffer bytes;
    private final long baseOffset;
    private final KeptReads memory;

    CountedSlice(ByteBuffer bytes, long baseOffset, KeptReads memory) {
        this.bytes = bytes.slice();
        this.baseOffset = baseOffset;
        this.memory = memory;
        memory.addUnsent(bytes.remaining());
    }

    @Override
    public int sizeBytes() {
        return bytes.remaining();
    }

    @Override
    public long baseOffset() {
        return baseOffset;
    }

    @Override
    public long filePosition() {
        return 0;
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
    public LogSlice part(int from, int sizeBytes, long firstOffset) {
        return new CountedSlice(bytes.slice(from, sizeBytes), firstOffset, memory);
    }

    @Override
    public ByteBuffer copy() {
        return bytes.duplicate();
    }

    @Override
    public void close() {
        memory.addUnsent(-sizeBytes());
    }
}
