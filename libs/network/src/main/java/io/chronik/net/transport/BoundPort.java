package io.chronik.net.transport;

import static java.util.Objects.requireNonNull;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/// A listening socket. The kernel establishes its connections, which wait in the backlog until [#accept] is called.
public final class BoundPort {
    private final Channel server;
    private final AtomicReference<Consumer<Channel>> acceptor;

    private BoundPort(Channel server, AtomicReference<Consumer<Channel>> acceptor) {
        this.server = server;
        this.acceptor = acceptor;
    }

    /// Blocks until the address is bound. Port 0 picks a free port.
    public static BoundPort bind(EventLoops loops, String listener, InetSocketAddress address) throws BindFailure {
        AtomicReference<Consumer<Channel>> acceptor = new AtomicReference<>();
        ServerBootstrap bootstrap = new ServerBootstrap()
                .option(ChannelOption.AUTO_READ, false)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        requireNonNull(acceptor.get()).accept(channel);
                    }
                });
        return new BoundPort(loops.bind(bootstrap, listener, address), acceptor);
    }

    /// Passes each connection to `onAccepted`, on the connection's event loop.
    public void accept(Consumer<Channel> onAccepted) {
        acceptor.set(onAccepted);
        server.config().setAutoRead(true);
    }

    /// The address, with the actual port if port 0 was requested.
    public InetSocketAddress address() {
        return (InetSocketAddress) server.localAddress();
    }

    /// Starts to close the socket, which resets the connections in the backlog. Accepted ones stay open.
    public void close() {
        var _ = server.close();
    }

    /// Blocks until the socket is closed, so do not call it on an event loop.
    public void awaitClosed() {
        server.closeFuture().awaitUninterruptibly();
    }
}
