package io.chronik.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/// A client's connection that closes when the test says so. Its event loop is whoever has an event for it.
public final class RecordedConnection implements ClientConnection {
    private final InetSocketAddress local;
    private final List<Runnable> closeEvents = new ArrayList<>();
    private long id = 1;
    private boolean closed;
    private boolean closedByNode;
    private String softwareName = "test";
    private KafkaPrincipal principal = KafkaPrincipal.ANONYMOUS;
    private SecurityProtocol protocol = SecurityProtocol.PLAINTEXT;

    public RecordedConnection() {
        this(new InetSocketAddress(InetAddress.getLoopbackAddress(), 9092));
    }

    /// `local`: where the client connected to.
    public RecordedConnection(InetSocketAddress local) {
        this.local = local;
    }

    public RecordedConnection withId(long other) {
        id = other;
        return this;
    }

    /// Who has logged in, over TLS.
    public RecordedConnection as(String user) {
        principal = new KafkaPrincipal(KafkaPrincipal.USER_TYPE, user);
        protocol = SecurityProtocol.SASL_SSL;
        return this;
    }

    /// The name from the client's ApiVersions request.
    public RecordedConnection ofSoftware(String name) {
        softwareName = name;
        return this;
    }

    public void close() {
        closed = true;
        List.copyOf(closeEvents).forEach(Runnable::run);
        closeEvents.clear();
    }

    public void closeByNode() {
        closedByNode = true;
        close();
    }

    @Override
    public boolean closedByPeer() {
        return !closedByNode;
    }

    /// What is to run when it closes.
    public int closeEventCount() {
        return closeEvents.size();
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public String listener() {
        return "PLAINTEXT";
    }

    @Override
    public InetAddress peer() {
        return InetAddress.getLoopbackAddress();
    }

    @Override
    public KafkaPrincipal principal() {
        return principal;
    }

    @Override
    public SecurityProtocol protocol() {
        return protocol;
    }

    @Override
    public InetSocketAddress local() {
        return local;
    }

    @Override
    public String softwareName() {
        return softwareName;
    }

    @Override
    public String softwareVersion() {
        return "1";
    }

    @Override
    public Executor eventLoop() {
        return Runnable::run;
    }

    @Override
    public CloseEvent onClose(Runnable event) {
        if (closed) event.run();
        else closeEvents.add(event);
        return () -> closeEvents.remove(event);
    }
}
