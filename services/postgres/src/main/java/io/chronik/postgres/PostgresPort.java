package io.chronik.postgres;

import io.chronik.api.authorization.ClientSecurity;
import io.chronik.host.config.HostPort;
import io.chronik.host.isolation.FeatureGuard;
import io.chronik.net.NetworkMeter;
import io.chronik.net.listener.CustomProtocolListener;
import io.chronik.net.tls.Encryption;
import io.chronik.net.tls.TlsRejections;
import io.chronik.net.transport.BindFailure;
import io.chronik.postgres.session.ClientSession;
import io.chronik.postgres.session.SessionMemory;
import io.chronik.sql.protocol.SqlQueries;
import io.netty.channel.socket.SocketChannel;
import java.net.InetSocketAddress;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The listener for PostgreSQL clients.
public final class PostgresPort implements AutoCloseable {
    static final String NAME = "PostgreSQL";

    private static final Logger LOG = LoggerFactory.getLogger(PostgresPort.class);

    /// The connections beyond the sessions, so that clients can still cancel a query or learn that the port is full.
    private static final int SPARE_CONNECTIONS = 100;

    /// What the connections share.
    ///
    /// @param trustsCertificates whether a client certificate identifies a user, as on a listener without SASL
    record Shared(
            Encryption encryption,
            boolean trustsCertificates,
            TlsRejections rejections,
            ClientAuthentication authentication,
            OpenSessions sessions,
            ClientSession.Context context,
            FeatureGuard guard) {}

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Shared shared;
    private final CustomProtocolListener listener;

    /// Binds the port and starts to serve.
    public PostgresPort(PostgresConfig config, ClientSecurity security, SqlQueries queries, FeatureGuard guard)
            throws BindFailure {
        shared = new Shared(
                security.encryptionOf(config.tlsSource()),
                !config.tlsSource().securityProtocol().startsWith("SASL"),
                new TlsRejections(NAME, NetworkMeter.NONE),
                new ClientAuthentication(security, config.anonymous()),
                new OpenSessions(config.maxConnections()),
                new ClientSession.Context(
                        queries,
                        new SessionMemory(config.heapBytes()),
                        () -> System.nanoTime() / 1_000_000,
                        config.idleMs(),
                        config.cursorIdleMs()),
                guard);
        HostPort bind = config.bind();
        InetSocketAddress address = bind.host().isEmpty()
                ? new InetSocketAddress(bind.port())
                : new InetSocketAddress(bind.host(), bind.port());
        var limits = new CustomProtocolListener.Limits(
                config.maxConnections() + SPARE_CONNECTIONS, PostgresConnection.STARTUP_TIMEOUT.toMillis());
        // TLS starts within the protocol, so the listener must not look for it.
        listener =
                CustomProtocolListener.open(NAME, address, limits, Encryption.NONE, shared.rejections(), this::accept);
        LOG.atInfo()
                .addKeyValue("address", new HostPort(address.getHostString(), port()))
                .log("listening for PostgreSQL clients");
    }

    public int port() {
        return listener.address().getPort();
    }

    private void accept(SocketChannel socket) {
        socket.config().setKeepAlive(true);
        ClientChannel channel = new ClientChannel(socket, shared.context().cursorIdleMs());
        socket.pipeline().addLast(channel);
        threads.execute(new PostgresConnection(channel, socket.remoteAddress().getAddress(), shared)::run);
    }

    /// Closes all connections, and waits until their queries are cancelled.
    @Override
    public void close() {
        listener.closeConnections();
        threads.close();
        listener.close();
    }
}
