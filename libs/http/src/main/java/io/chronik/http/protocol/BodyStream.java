package io.chronik.http.protocol;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpResponse;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;

/// Sends the body of a response in chunks. Each write blocks until the client has read the previous chunk, so a slow
/// client holds one chunk of memory. A body that fails midway lacks its last chunk, which tells the client.
final class BodyStream extends OutputStream {
    private static final int CHUNK_BYTES = 32 * 1024;
    private static final int FIRST_BYTES = 1024;

    private final Channel to;
    private final Runnable onSent;
    private ByteBuf chunk = Unpooled.buffer(FIRST_BYTES);

    /// `onSent` runs each time the client has read a chunk.
    BodyStream(Channel to, Runnable onSent) {
        this.to = to;
        this.onSent = onSent;
    }

    void begin(HttpResponse head) {
        var _ = to.write(head);
    }

    @Override
    public void write(int one) throws IOException {
        chunk.writeByte(one);
        if (chunk.readableBytes() >= CHUNK_BYTES) flush();
    }

    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
        for (int done = 0; done < count; ) {
            int more = Math.min(count - done, CHUNK_BYTES - chunk.readableBytes());
            chunk.writeBytes(bytes, from + done, more);
            done += more;
            if (chunk.readableBytes() >= CHUNK_BYTES) flush();
        }
    }

    @Override
    public void flush() throws IOException {
        if (!chunk.isReadable()) return;
        ByteBuf full = chunk;
        chunk = Unpooled.buffer(CHUNK_BYTES);
        await(to.writeAndFlush(new DefaultHttpContent(full)));
    }

    /// Completes the body.
    void end() throws IOException {
        await(to.writeAndFlush(new DefaultLastHttpContent(chunk)));
    }

    private void await(ChannelFuture sent) throws IOException {
        try {
            sent.await();
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the HTTP port is closing");
        }
        if (!sent.isSuccess()) throw new IOException("the client did not read the response", sent.cause());
        onSent.run();
    }
}
