package io.chronik.net.listener;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.chronik.host.logging.RateLimitedLogger;
import io.chronik.net.ConnectionAdmission;
import io.chronik.net.RequestHandler;
import io.chronik.net.frame.FrameReceiveAllocator;
import io.chronik.net.tls.Encryption;
import io.chronik.net.tls.TlsDetector;
import io.chronik.net.tls.TlsHandshake;
import io.chronik.net.tls.TlsHandshakeContext;
import io.chronik.net.tls.TlsRejections;
import io.chronik.net.transport.BoundPort;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.stream.ChunkedWriteHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// A bound address that accepts Kafka clients.
public final class KafkaListener {
    private static final RateLimitedLogger REJECTED =
            new RateLimitedLogger(LoggerFactory.getLogger(KafkaListener.class), Level.WARN);
    private static final Logger LOG = LoggerFactory.getLogger(KafkaListener.class);

    /// The name of the last handler of a connection.
    private static final String REQUESTS = "requests";

    private final BoundPort port;

    private KafkaListener(BoundPort port) {
        this.port = port;
    }

    static KafkaListener accept(
            String name,
            BoundPort port,
            ListenerSecurity security,
            RequestHandler handler,
            NetworkResources shared,
            LongSupplier ids,
            Function<EventLoop, EventLoopConnections> connectionsOf) {
        int high = shared.settings().sendBufferHighBytes();
        TlsHandshakeContext handshakes = new TlsHandshakeContext(
                security.encryption(),
                new TlsRejections(name, shared.metrics()),
                shared.settings().authenticationTimeoutMs());
        WriteBufferWaterMark waterMark = new WriteBufferWaterMark(high / 4, high);
        port.accept(channel -> {
            channel.config().setWriteBufferWaterMark(waterMark);
            open(channel, name, security, handshakes, handler, shared, ids.getAsLong(), connectionsOf);
        });
        LOG.atInfo()
                .addKeyValue("listener", name)
                .addKeyValue("address", port.address())
                .log("listening");
        return new KafkaListener(port);
    }

    private static void open(
            Channel channel,
            String name,
            ListenerSecurity security,
            TlsHandshakeContext handshakes,
            RequestHandler handler,
            NetworkResources shared,
            long id,
            Function<EventLoop, EventLoopConnections> connectionsOf) {
        if (!(channel.remoteAddress() instanceof InetSocketAddress remote)) {
            var _ = channel.close(); // The peer closed the connection before it was accepted.
            return;
        }
        InetAddress peer = remote.getAddress();
        if (!shared.limits().admits()) {
            var _ = channel.close();
            return;
        }
        if (!shared.limits().tryAcquire(peer)) {
            REJECTED.line()
                    .addKeyValue("peer", peer.getHostAddress())
                    .log("connection rejected: too many connections (max.connections or max.connections.per.ip)");
            var _ = channel.close();
            return;
        }
        ConnectionAdmission.Result admission = security.admission().enter(peer);
        shared.metrics().onConnections(name, 1);
        channel.closeFuture().addListener(_ -> {
            security.admission().leave(peer);
            shared.limits().release(peer);
            shared.metrics().onConnections(name, -1);
        });
        if (admission.waitMs() > 0) slowDown(channel, admission);
        if (!admission.accepted()) {
            REJECTED.line()
                    .addKeyValue("peer", peer.getHostAddress())
                    .log("connection rejected: the listener's connection limit or a connection rate quota is exceeded");
            if (admission.waitMs() == 0) {
                var _ = channel.close();
            }
            return;
        }
        EventLoopConnections loop = connectionsOf.apply(channel.eventLoop());
        ConnectedClient client = new ConnectedClient(id, name, security.protocol(), peer, channel);
        Encryption.Mode mode = security.encryption().mode();
        KafkaConnection connection = new KafkaConnection(
                client, channel, security.authenticator(), handler, shared, loop, mode == Encryption.Mode.REQUIRED);
        channel.config().setRecvByteBufAllocator(new FrameReceiveAllocator(connection.frames()));
        if (mode != Encryption.Mode.NEVER)
            channel.pipeline()
                    .addLast(new TlsDetector(
                            mode, new TlsHandshake(handshakes, name, peer, new InTls(connection, channel))));
        channel.pipeline().addLast(REQUESTS, connection);
        loop.add(connection);
        if (!shared.limits().admits()) connection.close(); // Admission may have stopped since the check above.
    }

    private record InTls(KafkaConnection connection, Channel channel) implements TlsHandshake.Owner {
        @Override
        public long onBegin() {
            connection.onEncrypted();
            channel.pipeline().addBefore(REQUESTS, "pieces", new ChunkedWriteHandler());
            return connection.authenticationTimeout.leftMs();
        }

        @Override
        public void onAuthenticated(KafkaPrincipal principal) {
            connection.identify(principal);
        }

        @Override
        public boolean isEvicted() {
            return connection.authenticationTimeout.isEvicted();
        }
    }

    /// Pauses the listener after an accepted connection, or delays the close of a rejected one.
    private static void slowDown(Channel channel, ConnectionAdmission.Result admission) {
        if (admission.accepted()) {
            Channel server = channel.parent();
            server.config().setAutoRead(false);
            var _ = server.eventLoop()
                    .schedule(() -> server.config().setAutoRead(true), admission.waitMs(), MILLISECONDS);
        } else {
            channel.config().setAutoRead(false);
            Runnable end = () -> {
                var _ = channel.close();
            };
            var _ = channel.eventLoop().schedule(end, admission.waitMs(), MILLISECONDS);
        }
    }

    /// The bound address, with the actual port if port 0 was requested.
    public InetSocketAddress address() {
        return port.address();
    }

    /// Stops accepting connections. Open connections stay open.
    void stopAccepting() {
        port.close();
        port.awaitClosed();
    }
}
