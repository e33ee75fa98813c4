package io.chronik.quorum.host;

import java.nio.ByteBuffer;
import org.apache.kafka.raft.internals.BatchMemoryPool;

/// The buffers in which the Raft library builds its batches. The library asks for 8 MiB each time, but writes through a
/// stream that grows a smaller buffer. Most batches have a few hundred bytes, and buffers of the full size would be
/// half of an idle node's heap.
final class GrowingBatchBuffers extends BatchMemoryPool {
    private static final int RETAINED_BUFFERS = 2;
    private static final int INITIAL_BYTES = 64 << 10;

    GrowingBatchBuffers() {
        super(RETAINED_BUFFERS, INITIAL_BYTES);
    }

    @Override
    public ByteBuffer tryAllocate(int maxBatchBytes) {
        return super.tryAllocate(INITIAL_BYTES);
    }
}
