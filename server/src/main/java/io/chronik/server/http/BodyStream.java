package io.chronik.server.http;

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

/// The body of an answer on its way. Blocks until the client has taken what was written before, so that a
/// slow one costs a piece of memory and no more. A body that breaks off has no last piece, so the client
/// knows.
final class BodyStream extends OutputStream {
    private static final int PIECE_BYTES = 32 * 1024;
    private static final int FIRST_BYTES = 1024;

    private final Channel to;
    private final Runnable onSent;
    private ByteBuf piece = Unpooled.buffer(FIRST_BYTES);

    /// `onSent` runs each time the client has taken a piece.
    BodyStream(Channel to, Runnable onSent) {
        this.to = to;
        this.onSent = onSent;
    }

    void begin(HttpResponse head) {
        var _ = to.write(head);
    }

    @Override
    public void write(int one) throws IOException {
        piece.writeByte(one);
        if (piece.readableBytes() >= PIECE_BYTES) flush();
    }

    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
        for (int done = 0; done < count; ) {
            int more = Math.min(count - done, PIECE_BYTES - piece.readableBytes());
            piece.writeBytes(bytes, from + done, more);
            done += more;
            if (piece.readableBytes() >= PIECE_BYTES) flush();
        }
    }

    @Override
    public void flush() throws IOException {
        if (!piece.isReadable()) return;
        ByteBuf full = piece;
        piece = Unpooled.buffer(PIECE_BYTES);
        await(to.writeAndFlush(new DefaultHttpContent(full)));
    }

    /// The body is whole.
    void end() throws IOException {
        await(to.writeAndFlush(new DefaultLastHttpContent(piece)));
    }

    private void await(ChannelFuture sent) throws IOException {
        try {
            sent.await();
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the port closes");
        }
        if (!sent.isSuccess()) throw new IOException("the client did not take its answer", sent.cause());
        onSent.run();
    }
}
