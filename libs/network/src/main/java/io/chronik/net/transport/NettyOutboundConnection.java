package io.chronik.net.transport;

import io.chronik.host.logging.RateLimitedLogger;
import io.chronik.net.frame.BadFrame;
import io.chronik.net.frame.FrameReader;
import io.chronik.net.frame.FrameReceiveAllocator;
import io.chronik.net.frame.MemoryBudget;
import io.chronik.net.tls.Encryption;
import io.chronik.net.tls.OutboundTls;
import io.chronik.net.tls.OutboundTlsHandshake;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// An [OutboundConnection] over a Netty channel. Everything runs on its event loop.
///
/// Responses need no memory budget, because this node receives only what it has requested.
final class NettyOutboundConnection extends ChannelInboundHandlerAdapter implements OutboundConnection {
    private final int maxFrameBytes;
    private final Events events;
    private @Nullable Channel channel;
    private @Nullable FrameReader frames;
    private @Nullable Throwable failure;
    private boolean closing;
    private boolean told;
    private Runnable onAnswered = () -> {};

    NettyOutboundConnection(int maxFrameBytes, Events events) {
        this.maxFrameBytes = maxFrameBytes;
        this.events = events;
    }

    /// `answered` runs when the peer sends a frame, which shows that it accepts this choice of TLS or plaintext.
    ChannelHandler initializer(OutboundTls tls, RateLimitedLogger failures, Runnable answered) {
        onAnswered = answered;
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel opened) {
                FrameReader reader = new FrameReader(maxFrameBytes, new MemoryBudget(Long.MAX_VALUE), opened.alloc());
                channel = opened;
                frames = reader;
                opened.config().setRecvByteBufAllocator(new FrameReceiveAllocator(reader));
                if (tls.mode() != Encryption.Mode.NEVER) {
                    reader.behindTls();
                    opened.pipeline()
                            .addLast(
                                    tls.clientContext().newHandler(opened.alloc()),
                                    new OutboundTlsHandshake(tls, failures));
                }
                opened.pipeline().addLast(NettyOutboundConnection.this);
                if (closing) {
                    var _ = opened.close();
                }
            }
        };
    }

    @Override
    public void send(ByteBuffer frame) {
        Channel open = channel;
        if (open == null || closing) return;
        ByteBuf bytes = open.alloc().ioBuffer(Integer.BYTES + frame.remaining());
        open.writeAndFlush(bytes.writeInt(frame.remaining()).writeBytes(frame)).addListener(sent -> {
            if (!sent.isSuccess()) breakOff(sent.cause());
        });
    }

    @Override
    public void close() {
        closing = true;
        if (channel != null) {
            var _ = channel.close();
        }
    }

    private void breakOff(@Nullable Throwable cause) {
        if (failure == null) failure = cause;
        close();
    }

    /// Connecting failed.
    void failed(Throwable cause) {
        if (failure == null) failure = cause;
        tellClosed();
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        if (!closing) events.onOpen();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        FrameReader reader = frames;
        if (reader == null || closing) {
            ((ByteBuf) bytes).release();
            return;
        }
        reader.offer((ByteBuf) bytes);
        events.onBytes();
        try {
            for (FrameReader.Frame frame; !closing && (frame = reader.next()) != null; ) {
                onAnswered.run();
                events.onFrame(frame.bytes().nioBuffer(), frame::release);
            }
        } catch (BadFrame e) {
            breakOff(e);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        breakOff(cause);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (frames != null) frames.close();
        tellClosed();
    }

    private void tellClosed() {
        closing = true;
        if (told) return;
        told = true;
        events.onClosed(failure);
    }
}
