package io.chronik.log.batch;

import java.nio.ByteBuffer;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;

/// An output buffer with a size limit. Writes beyond the limit are dropped and flagged instead of throwing, so that
/// a compressor can still flush when it is closed.
final class BoundedOutput extends ByteBufferOutputStream {
    private final int limitBytes;
    private boolean over;

    BoundedOutput(int expectedBytes, int limitBytes) {
        super(Math.min(expectedBytes, limitBytes));
        this.limitBytes = limitBytes;
    }

    /// Whether any write was dropped.
    boolean isOver() {
        return over;
    }

    @Override
    public void write(int b) {
        if (takes(1)) super.write(b);
    }

    @Override
    public void write(byte[] bytes, int off, int len) {
        if (takes(len)) super.write(bytes, off, len);
    }

    @Override
    public void write(ByteBuffer source) {
        if (takes(source.remaining())) super.write(source);
    }

    /// Doubles the capacity. The superclass grows by a tenth, and so copies much more often.
    @Override
    public void ensureRemaining(int bytes) {
        if (bytes > remaining()) super.ensureRemaining(Math.max(bytes, Math.min(position(), limitBytes - position())));
    }

    private boolean takes(int count) {
        over |= count > limitBytes - position();
        return !over;
    }
}
