package io.chronik.net.listener;

import io.chronik.host.logging.RateLimitedLogger;
import io.chronik.log.config.OpenFilesLimit;
import io.chronik.net.tls.Encryption;
import io.chronik.net.tls.TlsDetector;
import io.chronik.net.tls.TlsHandshake;
import io.chronik.net.tls.TlsHandshakeContext;
import io.chronik.net.tls.TlsRejections;
import io.chronik.net.transport.BindFailure;
import io.chronik.net.transport.EventLoops;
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

/// A listener for a protocol other than Kafka's, such as HTTP. The first byte of a connection shows whether it uses
/// TLS.
///
/// It has its own event loop, so it can open before the Kafka listeners and close after them, and takes no time
/// from Kafka clients.
public final class CustomProtocolListener implements AutoCloseable {
    /// @param maxConnections further connections are closed immediately
    /// @param helloMs the timeout of the TLS handshake
    public record Limits(int maxConnections, long helloMs) {
        /// How many connections the limit of open files allows, over all listeners.
        public static int ofThisProcess() {
            return OpenFilesLimit.connectionsOfThisProcess();
        }
    }

    /// The protocol that the listener serves.
    @FunctionalInterface
    public interface Protocol {
        /// Adds the protocol's handlers to a new connection. TLS handlers precede them where needed. A plaintext
        /// connection gets here even when TLS is required, so that the protocol can explain the rejection.
        void serve(SocketChannel connection);
    }

    private static final Logger LOG = LoggerFactory.getLogger(CustomProtocolListener.class);
    /// How long to wait for the TLS close_notify to be sent. Some clients do not read it.
    private static final long CLOSE_NOTIFY_MS = 200;

    private final EventLoops loops;
    private final ChannelGroup open;
    private final Channel server;

    private CustomProtocolListener(EventLoops loops, ChannelGroup open, Channel server) {
        this.loops = loops;
        this.open = open;
        this.server = server;
    }

    /// Binds the address and starts to serve. Port 0 picks a free port.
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
        TlsHandshake.Owner owner = new NoPrincipal(limits.helloMs);
        RateLimitedLogger tooMany = new RateLimitedLogger(LOG, Level.WARN);
        ServerBootstrap bootstrap = new ServerBootstrap()
                // A client that has shut down its output still gets its response.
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
                                            new TlsHandshake(handshakes, name, peer.getAddress(), owner)));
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

    /// The protocol authenticates the client itself.
    private record NoPrincipal(long onBegin) implements TlsHandshake.Owner {
        @Override
        public void onAuthenticated(KafkaPrincipal principal) {}

        @Override
        public boolean isEvicted() {
            return false;
        }
    }

    /// The bound address, with the actual port if port 0 was requested.
    public InetSocketAddress address() {
        return (InetSocketAddress) server.localAddress();
    }

    /// Closes all connections and accepts no more.
    public void closeConnections() {
        server.close().awaitUninterruptibly();
        ChannelGroupFuture ended = open.close();
        if (ended.awaitUninterruptibly(CLOSE_NOTIFY_MS)) return;
        for (Channel unresponsive : open) {
            ChannelHandlerContext tls = unresponsive.pipeline().context(SslHandler.class);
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
