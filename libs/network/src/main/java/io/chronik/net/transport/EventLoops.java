package io.chronik.net.transport;

import io.chronik.base.Lane;
import io.chronik.host.names.HostNames;
import io.chronik.net.tls.OutboundTls;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/// The Netty event loops, which serve all connections and run most lane events. Their tasks must never block.
public final class EventLoops implements AutoCloseable {
    private final EventLoopGroup group;
    private final boolean epoll;

    private EventLoops(EventLoopGroup group, boolean epoll) {
        this.group = group;
        this.epoll = epoll;
    }

    /// Starts lazily: a thread begins with its first task.
    public static EventLoops start(int threads) {
        return start(threads, Epoll.isAvailable());
    }

    public static EventLoops start(int threads, boolean epoll) {
        return start(threads, "chronik-loop", epoll);
    }

    /// Starts lazily, with a given thread name.
    public static EventLoops start(int threads, String name) {
        return start(threads, name, Epoll.isAvailable());
    }

    private static EventLoops start(int threads, String name, boolean epoll) {
        IoHandlerFactory io = epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        return new EventLoops(
                new MultiThreadIoEventLoopGroup(threads, new DefaultThreadFactory(name, true), io), epoll);
    }

    /// Runs each task on one of the threads, spread evenly.
    public Executor executor() {
        return group;
    }

    /// Picks one of the threads for outbound connections.
    public Dialer dialer() {
        return dialer(HostNames.SYSTEM, OutboundTls.NONE);
    }

    /// Picks one of the threads for outbound connections that `tls` may encrypt.
    public Dialer dialer(HostNames names, OutboundTls tls) {
        return new NettyDialer(group.next(), clientChannel(), names, tls);
    }

    /// A lane whose events wait for a turn on each of the threads, so that it stalls if any of them does.
    public Lane throughAll() {
        List<Lane> loops = new ArrayList<>();
        for (EventExecutor loop : group)
            loops.add(new NettyDialer((EventLoop) loop, clientChannel(), HostNames.SYSTEM, OutboundTls.NONE));
        return new AllLoopsLane(List.copyOf(loops));
    }

    private Class<? extends Channel> clientChannel() {
        return epoll ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    public EventLoop next() {
        return group.next();
    }

    /// Blocks until the address is bound. Port 0 picks a free port.
    public Channel bind(ServerBootstrap server, String listener, InetSocketAddress address) throws BindFailure {
        if (address.isUnresolved())
            throw BindFailure.of(listener, address, new UnknownHostException(address.getHostString()));
        ChannelFuture bound = server.group(group)
                .channel(epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .bind(address)
                .awaitUninterruptibly();
        Throwable failure = bound.cause();
        if (failure != null) throw BindFailure.of(listener, address, failure);
        return bound.channel();
    }

    /// Finishes the submitted tasks, then stops the threads. Blocks for up to two seconds, so do not call it on an
    /// event loop.
    @Override
    public void close() {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
}
