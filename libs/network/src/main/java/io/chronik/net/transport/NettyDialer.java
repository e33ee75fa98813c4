package io.chronik.net.transport;

import io.chronik.host.config.HostPort;
import io.chronik.host.logging.RateLimitedLogger;
import io.chronik.host.names.HostNames;
import io.chronik.host.names.Lookup;
import io.chronik.net.tls.OutboundTls;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// One event loop as a [Dialer].
final class NettyDialer implements Dialer {
    private static final Logger LOG = LoggerFactory.getLogger(NettyDialer.class);
    private static final int CONNECT_TIMEOUT_MS = 1_000;

    private final EventLoop loop;
    private final Class<? extends Channel> channelType;
    private final HostNames names;
    private final OutboundTls tls;
    /// One per dialer, so that the failures of one peer do not suppress those of another.
    private final RateLimitedLogger failures = new RateLimitedLogger(LOG, Level.WARN);
    /// Whether the next connection tries the non-preferred choice of TLS or plaintext. Used on the loop.
    private boolean otherWay;

    NettyDialer(EventLoop loop, Class<? extends Channel> channelType, HostNames names, OutboundTls tls) {
        this.loop = loop;
        this.channelType = channelType;
        this.names = names;
        this.tls = tls;
    }

    @Override
    public void execute(Runnable event) {
        try {
            loop.execute(() -> run(event));
        } catch (RejectedExecutionException e) {
            run(event); // The loops have stopped. Finish the accepted work on this thread.
        }
    }

    @Override
    public Timer after(long delayMs, Runnable event) {
        try {
            Future<?> scheduled = loop.schedule(() -> run(event), delayMs, TimeUnit.MILLISECONDS);
            return () -> scheduled.cancel(false);
        } catch (RejectedExecutionException e) {
            return () -> {};
        }
    }

    @Override
    public long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private static void run(Runnable event) {
        try {
            event.run();
        } catch (RuntimeException | Error failure) {
            LOG.atError().setCause(failure).log("unexpected error on a connection to another node");
        }
    }

    @Override
    public OutboundConnection open(HostPort address, int maxFrameBytes, OutboundConnection.Events events) {
        NettyOutboundConnection wire = new NettyOutboundConnection(maxFrameBytes, events);
        Optional<InetAddress> literal = literal(address.host());
        if (literal.isPresent()) execute(() -> connect(new InetSocketAddress(literal.get(), address.port()), wire));
        else connectWhenResolved(names.lookUp(address.host()), address.port(), wire);
        return wire;
    }

    private void connectWhenResolved(Lookup lookup, int port, NettyOutboundConnection wire) {
        AtomicBoolean isDue = new AtomicBoolean(true);
        Runnable attempt = () -> {
            if (!isDue.getAndSet(false)) return;
            try {
                connect(new InetSocketAddress(lookup.addresses().getFirst(), port), wire);
            } catch (UnknownHostException unknown) {
                wire.failed(unknown);
            }
        };
        long waitMs = lookup.waitMs();
        if (waitMs != Long.MAX_VALUE) after(waitMs, attempt);
        if (waitMs > 0) lookup.whenEnded(() -> execute(attempt));
    }

    private static Optional<InetAddress> literal(String host) {
        try {
            return Optional.of(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException aName) {
            return Optional.empty();
        }
    }

    private void connect(InetSocketAddress address, NettyOutboundConnection wire) {
        boolean encrypted = switch (tls.mode()) {
            case NEVER -> false;
            case REQUIRED -> true;
            case ACCEPTED -> tls.isPreferred() != otherWay;
        };
        otherWay = !otherWay; // Reset when this connection receives a response.
        ChannelFuture connecting = new Bootstrap()
                .group(loop)
                .channel(channelType)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MS)
                .handler(wire.initializer(encrypted ? tls : OutboundTls.NONE, failures, () -> otherWay = false))
                .connect(address);
        connecting.addListener((ChannelFuture done) -> {
            Throwable failure = done.cause();
            if (failure != null) wire.failed(failure);
        });
    }
}
