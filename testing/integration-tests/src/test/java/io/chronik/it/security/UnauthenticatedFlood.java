package io.chronik.it.security;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;

/// Connections that never authenticate. They arrive from many addresses at a steady rate, and stay open for as long
/// as the node allows. One thread drives them all, so that the flood takes little CPU time from the clients that it
/// must not disturb.
final class UnauthenticatedFlood implements AutoCloseable {
    private static final int ADDRESSES = 50;
    /// Of every 100; all others say nothing.
    private static final int SLOW_HANDSHAKES = 16;

    private static final int HALF_HANDSHAKES = 8;
    /// One of so many comes through TLS and begins a request: that takes far more from the client than from the node.
    private static final int WITH_TLS = 300;

    private static final byte[] HALF_FRAME = ByteBuffer.allocate(54).putInt(100).array();
    private static final byte[] LARGE_FRAME =
            ByteBuffer.allocate(4_004).putInt(100_000_000).array();
    private static final long SECOND_NS = 1_000_000_000;

    /// One of them; `slowly` is what it says, a byte each second.
    private record Visitor(long cameNs, ByteBuffer slowly) {}

    private final InetSocketAddress node;
    private final ClientTls tls;
    private final Selector selector;
    private final ByteBuffer answer = ByteBuffer.allocateDirect(16 << 10);
    private long nextByteNs = System.nanoTime() + SECOND_NS;
    private long longestNs;

    UnauthenticatedFlood(InetSocketAddress node, ClientTls tls) throws IOException {
        this.node = node;
        this.tls = tls;
        this.selector = Selector.open();
    }

    /// Returns when the last has come; the first may have been sent away by then.
    void come(int count, Duration within) {
        long beganNs = System.nanoTime();
        try {
            for (int i = 0; i < count; i++) {
                enter(i);
                attend(beganNs + (i + 1) * within.toNanos() / count);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void enter(int i) throws IOException {
        SocketChannel channel = SocketChannel.open();
        channel.bind(new InetSocketAddress(
                InetAddress.getByAddress(new byte[] {127, 0, 1, (byte) (i % ADDRESSES + 1)}), 0));
        ByteBuffer slowly = ByteBuffer.allocate(0);
        long cameNs = System.nanoTime();
        try {
            channel.connect(node);
            if (i % WITH_TLS == WITH_TLS - 1)
                tls.write(channel.socket(), i / WITH_TLS % 2 == 0 ? HALF_FRAME : LARGE_FRAME);
            else if (i % 100 < SLOW_HANDSHAKES) slowly = tls.hello().duplicate();
            else if (i % 100 < SLOW_HANDSHAKES + HALF_HANDSHAKES)
                channel.write(tls.hello().duplicate());
        } catch (IOException sentAway) {
            channel.close();
            return;
        }
        channel.configureBlocking(false);
        channel.register(selector, SelectionKey.OP_READ, new Visitor(cameNs, slowly));
    }

    /// Sees to those who are there, until then.
    private void attend(long untilNs) throws IOException {
        for (long nowNs; (nowNs = System.nanoTime()) < untilNs; ) {
            if (nowNs > nextByteNs) {
                for (SelectionKey key : selector.keys()) sayNext(key);
                nextByteNs += SECOND_NS;
            }
            selector.select(this::listen, Math.max(1, (untilNs - nowNs) / 1_000_000));
        }
    }

    private void sayNext(SelectionKey key) {
        ByteBuffer slowly = ((Visitor) key.attachment()).slowly;
        if (!key.isValid() || !slowly.hasRemaining()) return;
        try {
            ((SocketChannel) key.channel()).write(ByteBuffer.wrap(new byte[] {slowly.get()}));
        } catch (IOException sentAway) {
            leave(key);
        }
    }

    private void listen(SelectionKey key) {
        try {
            if (((SocketChannel) key.channel()).read(answer.clear()) < 0) leave(key);
        } catch (IOException sentAway) {
            leave(key);
        }
    }

    private void leave(SelectionKey key) {
        longestNs = Math.max(longestNs, System.nanoTime() - ((Visitor) key.attachment()).cameNs);
        try {
            key.channel().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// How long anybody could stay; returns when all have been sent away, at the latest after `limit`.
    Duration longestStay(Duration limit) throws IOException {
        long endNs = System.nanoTime() + limit.toNanos();
        while (!selector.keys().isEmpty()) {
            if (System.nanoTime() > endNs)
                throw new AssertionError(selector.keys().size() + " are still there");
            attend(System.nanoTime() + SECOND_NS / 10);
        }
        return Duration.ofNanos(longestNs);
    }

    @Override
    public void close() throws IOException {
        for (SelectionKey key : selector.keys()) key.channel().close();
        selector.close();
    }
}
