package io.chronik.simulator;

import io.chronik.net.ClientConnection;
import io.chronik.simulator.environment.SimulatedProcess;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/// The server's side of a connection.
public final class ServerEnd implements ClientConnection {
    private final SimulatedProcess process;
    private final long id;
    private final String listener;
    private final List<Runnable> closeEvents = new ArrayList<>();
    private boolean closed;
    private boolean closedByPeer;

    public ServerEnd(SimulatedProcess process, long id, String listener) {
        this.process = process;
        this.id = id;
        this.listener = listener;
    }

    public SimulatedProcess process() {
        return process;
    }

    /// By the client or the network.
    void close() {
        close(true);
    }

    public void close(boolean byPeer) {
        if (closed) return;
        closed = true;
        closedByPeer = byPeer;
        List.copyOf(closeEvents).forEach(Runnable::run);
    }

    public boolean isClosed() {
        return closed;
    }

    @Override
    public boolean closedByPeer() {
        return closedByPeer;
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
        return InetAddress.getLoopbackAddress();
    }

    @Override
    public KafkaPrincipal principal() {
        return KafkaPrincipal.ANONYMOUS;
    }

    @Override
    public SecurityProtocol protocol() {
        return SecurityProtocol.PLAINTEXT;
    }

    @Override
    public InetSocketAddress local() {
        return InetSocketAddress.createUnresolved("simulated", 9093);
    }

    @Override
    public String softwareName() {
        return "chronik";
    }

    @Override
    public String softwareVersion() {
        return "simulated";
    }

    @Override
    public Executor eventLoop() {
        return process::run;
    }

    @Override
    public CloseEvent onClose(Runnable event) {
        if (closed) event.run();
        else closeEvents.add(event);
        return () -> closeEvents.remove(event);
    }
}
