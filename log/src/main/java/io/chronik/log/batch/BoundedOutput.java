package io.chronik.log.batch;

import java.nio.ByteBuffer;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;

/// Collects bytes up to a limit. What is beyond it is dropped and remembered, so that a compressor that writes more
/// when it is closed needs no special care.
final class BoundedOutput extends ByteBufferOutputStream {
    private final int limitBytes;
    private boolean over;

    BoundedOutput(int expectedBytes, int limitBytes) {
        super(Math.min(expectedBytes, limitBytes));
        this.limitBytes = limitBytes;
    }

    /// Whether something was dropped.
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

    /// Doubles, where the library would copy for every tenth more.
    @Override
    public void ensureRemaining(int bytes) {
        if (bytes > remaining()) super.ensureRemaining(Math.max(bytes, Math.min(position(), limitBytes - position())));
    }

    private boolean takes(int count) {
        over |= count > limitBytes - position();
        return !over;
    }
}
