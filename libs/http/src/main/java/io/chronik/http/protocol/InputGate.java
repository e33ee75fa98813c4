package io.chronik.http.protocol;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.util.ArrayDeque;

/// Passes a connection's bytes on to the decoder in small slices, and holds them back while a request is answered.
/// Pipelined requests therefore wait as bytes in the socket, however many there are. Runs on the event loop.
final class InputGate extends ChannelInboundHandlerAdapter {
    private static final int SLICE_BYTES = 1024;

    interface Listener {
        /// Bytes are about to be decoded, starting with `first`. False drops them.
        boolean onBytes(byte first);

        /// The client has closed its side, and everything that it sent has been passed on.
        void onEndOfInput();
    }

    private final Listener listener;
    private final ArrayDeque<ByteBuf> held = new ArrayDeque<>();
    private boolean isPaused;
    private volatile boolean isInputOver;

    @SuppressWarnings("NullAway.Init")
    private ChannelHandlerContext context;

    InputGate(Listener listener) {
        this.listener = listener;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    void pause() {
        isPaused = true;
        context.channel().config().setAutoRead(false);
    }

    /// Without epoll, only a read notices that the client has closed the connection. At most one read is held.
    void readAhead() {
        if (isPaused && held.isEmpty() && !isInputOver) context.read();
    }

    /// Any thread.
    boolean isInputOver() {
        return isInputOver;
    }

    void resume() {
        isPaused = false;
        passOn();
        if (!isPaused && !isInputOver) context.channel().config().setAutoRead(true);
    }

    @Override
    public void channelRead(ChannelHandlerContext ignored, Object message) {
        held.add((ByteBuf) message);
        passOn();
    }

    /// The event is not passed on: a decoder that has produced nothing would ask for more bytes, even while reading is
    /// paused.
    @Override
    public void channelReadComplete(ChannelHandlerContext ignored) {}

    @Override
    public void userEventTriggered(ChannelHandlerContext ignored, Object event) {
        if (!(event instanceof ChannelInputShutdownEvent)) return;
        isInputOver = true;
        passOn();
    }

    private void passOn() {
        while (!isPaused && !held.isEmpty()) {
            ByteBuf bytes = held.element();
            ByteBuf slice = bytes.readRetainedSlice(Math.min(SLICE_BYTES, bytes.readableBytes()));
            if (!bytes.isReadable()) held.remove().release();
            if (slice.isReadable() && listener.onBytes(slice.getByte(0))) context.fireChannelRead(slice);
            else slice.release();
        }
        if (!isPaused && isInputOver) listener.onEndOfInput();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ignored) {
        while (!held.isEmpty()) held.remove().release();
    }
}
