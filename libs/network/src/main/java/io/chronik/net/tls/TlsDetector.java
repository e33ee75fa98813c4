package io.chronik.net.tls;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.chronik.net.tls.Encryption.Mode;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/// Inspects the first bytes of a connection, then replaces itself with a TLS handler or removes itself.
///
/// The TLS engine is created only when the whole ClientHello has arrived, so a connection that sends nothing costs
/// no more than its socket.
public final class TlsDetector extends ByteToMessageDecoder {
    private static final int HANDSHAKE = 0x16;
    private static final int HEADER_BYTES = 5;
    /// The largest TLS record (RFC 8446).
    private static final int MAX_RECORD_BYTES = 16 * 1024 + 256;

    private final Mode mode;
    private final TlsHandshake handshake;
    private boolean timed;

    public TlsDetector(Mode mode, TlsHandshake handshake) {
        this.mode = mode;
        this.handshake = handshake;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        if (mode == Mode.REQUIRED) startTimer(context);
    }

    private void startTimer(ChannelHandlerContext context) {
        if (timed) return;
        timed = true;
        var timer = context.executor()
                .schedule(
                        () -> {
                            if (!context.isRemoved())
                                handshake.reject(context, "timed out waiting for the TLS ClientHello");
                        },
                        handshake.maxMs(),
                        MILLISECONDS);
        context.channel().closeFuture().addListener(_ -> timer.cancel(false));
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf bytes, List<Object> out) {
        int first = bytes.getUnsignedByte(bytes.readerIndex());
        if (first != HANDSHAKE) {
            if (mode != Mode.REQUIRED) context.pipeline().remove(this);
            else {
                bytes.skipBytes(bytes.readableBytes());
                handshake.reject(context, "the client sent plaintext, but this listener requires TLS");
            }
            return;
        }
        startTimer(context);
        if (bytes.readableBytes() < HEADER_BYTES) return;
        int recordBytes = bytes.getUnsignedShort(bytes.readerIndex() + 3);
        if (recordBytes > MAX_RECORD_BYTES) {
            bytes.skipBytes(bytes.readableBytes());
            handshake.reject(context, "malformed TLS ClientHello");
        } else if (bytes.readableBytes() >= HEADER_BYTES + recordBytes) handshake.begin(context);
    }
}
