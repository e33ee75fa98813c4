package io.chronik.postgres;

import io.chronik.postgres.wire.Transport;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLSession;

/// A Netty connection that a virtual thread reads and writes with blocking calls. The event loop keeps reading
/// while a query runs, and so notices a client that has left.
final class ClientChannel extends ChannelInboundHandlerAdapter implements Transport {
    /// Beyond this, bytes wait in the socket.
    private static final int MAX_BUFFERED_BYTES = 256 * 1024;
    private static final int WRITE_BYTES = 64 * 1024;

    private final SocketChannel channel;
    private final long stallMs;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    /// The buffer is on the heap, so it needs no release. Guarded by `lock`.
    private final ByteBuf received = Unpooled.buffer();

    private volatile boolean hasEnded;

    ClientChannel(SocketChannel channel, long stallMs) {
        this.channel = channel;
        this.stallMs = stallMs;
    }

    @Override
    public boolean awaitInput(Duration timeout) throws IOException {
        lock.lock();
        try {
            for (long leftNs = timeout.toNanos();
                    !received.isReadable() && !hasEnded;
                    leftNs = changed.awaitNanos(leftNs)) if (leftNs <= 0) return false;
            return true;
        } catch (InterruptedException e) {
            throw interrupted();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public byte[] read(int length, Duration timeout) throws IOException {
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        while (bytes.size() < length) {
            if (!awaitInput(Duration.ofNanos(deadlineNs - System.nanoTime())))
                throw new IOException("the message did not arrive in time");
            lock.lock();
            try {
                if (!received.isReadable()) throw new EOFException();
                received.readBytes(bytes, Math.min(length - bytes.size(), received.readableBytes()));
                received.discardSomeReadBytes();
                if (received.readableBytes() < MAX_BUFFERED_BYTES)
                    channel.config().setAutoRead(true);
            } finally {
                lock.unlock();
            }
        }
        return bytes.toByteArray();
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        for (int at = 0; at < bytes.length; at += WRITE_BYTES)
            await(
                    channel.writeAndFlush(Unpooled.wrappedBuffer(bytes, at, Math.min(WRITE_BYTES, bytes.length - at))),
                    stallMs);
    }

    @Override
    public boolean hasEnded() {
        return hasEnded;
    }

    /// Accepts an SSLRequest and completes the handshake. Plaintext that follows the request ends the connection,
    /// since it would otherwise pass as encrypted.
    SSLSession startTls(SslContext context, Duration timeout) throws IOException {
        SslHandler tls = await(
                channel.eventLoop().submit(() -> {
                    if (awaitInput(Duration.ZERO))
                        throw new IOException("the client sent plaintext after its SSLRequest");
                    SslHandler handler = context.newHandler(channel.alloc());
                    var _ = channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[] {'S'}));
                    channel.pipeline().addFirst(handler);
                    return handler;
                }),
                timeout.toMillis());
        await(tls.handshakeFuture(), timeout.toMillis());
        return tls.engine().getSession();
    }

    void close() {
        var _ = channel.close();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        lock.lock();
        try {
            received.writeBytes(bytes);
            if (received.readableBytes() >= MAX_BUFFERED_BYTES) channel.config().setAutoRead(false);
            changed.signal();
        } finally {
            lock.unlock();
            bytes.release();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) channelInactive(context);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        lock.lock();
        try {
            hasEnded = true;
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        close();
    }

    private static <T> T await(Future<T> future, long timeoutMs) throws IOException {
        try {
            return future.get(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IOException(String.valueOf(e.getCause()), e);
        } catch (java.util.concurrent.TimeoutException e) {
            throw new IOException("the client has stalled for " + timeoutMs + " ms", e);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private static IOException interrupted() {
        Thread.currentThread().interrupt();
        return new IOException("the node is stopping");
    }
}
