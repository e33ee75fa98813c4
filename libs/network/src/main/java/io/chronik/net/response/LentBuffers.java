package io.chronik.net.response;

import io.chronik.log.read.LogSlice;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Buffers for one gathered write, some of which are the memory of a log's tail. Their slices are closed when the
/// buffers are released, whether or not they were sent.
final class LentBuffers extends CompositeByteBuf {
    private final List<LogSlice> lenders = new ArrayList<>();

    LentBuffers(ByteBufAllocator allocator) {
        super(allocator, true, Integer.MAX_VALUE);
    }

    /// `views` are what `slice` has lent.
    void add(LogSlice slice, List<ByteBuffer> views) {
        lenders.add(slice);
        for (ByteBuffer view : views) addComponent(true, Unpooled.wrappedBuffer(view));
    }

    @Override
    protected void deallocate() {
        super.deallocate();
        lenders.forEach(LogSlice::close);
        lenders.clear();
    }
}
