package io.chronik.net.listener;

import io.chronik.net.ClientConnection;
import io.chronik.net.ClientConnection.CloseEvent;
import io.chronik.net.tls.TlsHandshake;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The identity of a connection's peer: its address, principal, protocol and client software.
final class ConnectedClient implements ClientConnection {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectedClient.class);
    private static final int MAX_SOFTWARE_CHARS = 64;

    private final long id;
    private final String listener;
    private final InetAddress peer;
    private final Channel channel;
    private final CloseEvents closeEvents = new CloseEvents();
    private final CloseEvents leavingEvents = new CloseEvents();
    private final Executor eventLoop = this::execute;
    private volatile KafkaPrincipal principal = KafkaPrincipal.ANONYMOUS;
    private volatile SecurityProtocol protocol;
    private volatile String softwareName = "unknown";
    private volatile String softwareVersion = "unknown";
    private volatile boolean closedByPeer;

    ConnectedClient(long id, String listener, SecurityProtocol protocol, InetAddress peer, Channel channel) {
        this.protocol = protocol;
        this.id = id;
        this.listener = listener;
        this.peer = peer;
        this.channel = channel;
    }

    void onApiVersions(ApiVersionsRequest request) {
        if (request.version() < 3 || !request.isValid()) return;
        softwareName = cut(request.data().clientSoftwareName());
        softwareVersion = cut(request.data().clientSoftwareVersion());
    }

    private static String cut(String name) {
        return name.length() <= MAX_SOFTWARE_CHARS ? name : name.substring(0, MAX_SOFTWARE_CHARS);
    }

    void onClosed(boolean byPeer) {
        closedByPeer = byPeer;
        closeEvents.run();
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public String listener() {
        return listener;
    }

    @Override
    public InetAddress peer() {
        return peer;
    }

    @Override
    public int peerPort() {
        return channel.remoteAddress() instanceof InetSocketAddress address ? address.getPort() : 0;
    }

    @Override
    public KafkaPrincipal principal() {
        return principal;
    }

    @Override
    public long certificateNotBeforeMs() {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        return tls == null ? 0 : TlsHandshake.notBeforeMs(tls.engine().getSession());
    }

    void onEncrypted() {
        protocol = switch (protocol) {
            case PLAINTEXT, SSL -> SecurityProtocol.SSL;
            case SASL_PLAINTEXT, SASL_SSL -> SecurityProtocol.SASL_SSL;
        };
    }

    void identify(KafkaPrincipal known) {
        principal = known;
    }

    @Override
    public SecurityProtocol protocol() {
        return protocol;
    }

    @Override
    public InetSocketAddress local() {
        return (InetSocketAddress) channel.localAddress();
    }

    @Override
    public String softwareName() {
        return softwareName;
    }

    @Override
    public String softwareVersion() {
        return softwareVersion;
    }

    @Override
    public Executor eventLoop() {
        return eventLoop;
    }

    private void execute(Runnable task) {
        try {
            channel.eventLoop().execute(() -> {
                if (channel.isOpen()) task.run();
            });
        } catch (RejectedExecutionException e) {
            LOG.atDebug().log("event dropped: the event loop has ended");
        }
    }

    @Override
    public CloseEvent onClose(Runnable event) {
        return closeEvents.add(event);
    }

    @Override
    public boolean closedByPeer() {
        return closedByPeer;
    }

    void announceLeaving() {
        leavingEvents.run();
    }

    @Override
    public void onLeaving(Runnable event) {
        var _ = leavingEvents.add(event);
    }
}
