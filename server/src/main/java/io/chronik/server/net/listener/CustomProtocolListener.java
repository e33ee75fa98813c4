package io.chronik.server.net.listener;

import io.chronik.server.logging.RateLimitedLogger;
import io.chronik.server.net.tls.Encryption;
import io.chronik.server.net.tls.TlsDetector;
import io.chronik.server.net.tls.TlsHandshake;
import io.chronik.server.net.tls.TlsHandshakeContext;
import io.chronik.server.net.tls.TlsRejections;
import io.chronik.server.net.transport.BindFailure;
import io.chronik.server.net.transport.EventLoops;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.ChannelGroupFuture;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.util.Locale;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// A port that speaks something else than Kafka's protocol, within TLS or plain: the first byte of a
/// connection tells.
///
/// It has an event loop of its own, so that it may open before all others and close after them, and takes no
/// time from Kafka's clients.
public final class CustomProtocolListener implements AutoCloseable {
    /// Who is there.
    ///
    /// @param maxConnections more are closed at once
    /// @param helloMs for the TLS handshake
    public record Limits(int maxConnections, long helloMs) {}

    /// What the port speaks.
    @FunctionalInterface
    public interface Protocol {
        /// Adds its handlers to a new connection; those of TLS come before them when it is needed. Who speaks
        /// plain where nothing but TLS is taken comes here too, to be told so.
        void serve(SocketChannel connection);
    }

    private static final Logger LOG = LoggerFactory.getLogger(CustomProtocolListener.class);
    /// For TLS to say its end to clients, which some do not read.
    private static final long FAREWELL_MS = 200;

    private final EventLoops loops;
    private final ChannelGroup open;
    private final Channel server;

    private CustomProtocolListener(EventLoops loops, ChannelGroup open, Channel server) {
        this.loops = loops;
        this.open = open;
        this.server = server;
    }

    /// Binds and serves at once. Port 0 takes a free one.
    public static CustomProtocolListener open(
            String name,
            InetSocketAddress address,
            Limits limits,
            Encryption encryption,
            TlsRejections refusals,
            Protocol protocol)
            throws BindFailure {
        EventLoops loops = EventLoops.start(1, "chronik-" + name.toLowerCase(Locale.ROOT));
        ChannelGroup open = new DefaultChannelGroup(loops.next(), true);
        int max = limits.maxConnections;
        TlsHandshakeContext handshakes = new TlsHandshakeContext(encryption, refusals, limits.helloMs);
        TlsHandshake.Owner anybody = new NoPrincipal(limits.helloMs);
        RateLimitedLogger tooMany = new RateLimitedLogger(LOG, Level.WARN);
        ServerBootstrap bootstrap = new ServerBootstrap()
                // Who has said all it wants to say still gets its answer.
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel connection) {
                        InetSocketAddress peer = connection.remoteAddress();
                        if (peer == null || open.size() >= max) {
                            if (peer != null)
                                tooMany.line()
                                        .addKeyValue("listener", name)
                                        .addKeyValue("peer", peer.getAddress().getHostAddress())
                                        .addKeyValue("limit", max)
                                        .log("connection rejected: too many connections");
                            var _ = connection.close();
                            return;
                        }
                        open.add(connection);
                        if (encryption.mode() != Encryption.Mode.NEVER)
                            connection
                                    .pipeline()
                                    .addLast(new TlsDetector(
                                            Encryption.Mode.ACCEPTED,
                                            new TlsHandshake(handshakes, name, peer.getAddress(), anybody)));
                        protocol.serve(connection);
                    }
                });
        try {
            return new CustomProtocolListener(loops, open, loops.bind(bootstrap, name, address));
        } catch (BindFailure failure) {
            loops.close();
            throw failure;
        }
    }

    /// Who it is the port's protocol finds out.
    private record NoPrincipal(long onBegin) implements TlsHandshake.Owner {
        @Override
        public void onAuthenticated(KafkaPrincipal principal) {}

        @Override
        public boolean isEvicted() {
            return false;
        }
    }

    /// The address it has, with the port chosen when port 0 was asked for.
    public InetSocketAddress address() {
        return (InetSocketAddress) server.localAddress();
    }

    /// Ends all connections, and takes no more.
    public void closeConnections() {
        server.close().awaitUninterruptibly();
        ChannelGroupFuture ended = open.close();
        if (ended.awaitUninterruptibly(FAREWELL_MS)) return;
        for (Channel deaf : open) {
            ChannelHandlerContext tls = deaf.pipeline().context(SslHandler.class);
            if (tls != null) {
                var _ = tls.close();
            }
        }
        ended.awaitUninterruptibly();
    }

    @Override
    public void close() {
        closeConnections();
        loops.close();
    }
}
