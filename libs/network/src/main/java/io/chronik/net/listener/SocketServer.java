package io.chronik.net.listener;

import io.chronik.net.NetworkMeter;
import io.chronik.net.NetworkSettings;
import io.chronik.net.RequestHandler;
import io.chronik.net.transport.BindFailure;
import io.chronik.net.transport.BoundPort;
import io.chronik.net.transport.EventLoops;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/// The Kafka listeners of a process, with the limits that their connections share.
///
/// [KafkaListener] accepts connections. [KafkaConnection] parses the frames that a [FrameReader] delivers and calls
/// the handler. [ResponseQueue] sends the responses in request order, encoded by [ResponseEncoder].
public final class SocketServer {
    /// All servers share the ids, because handlers keep state by connection id, and also serve the internal listener.
    private static final AtomicLong LAST_ID = new AtomicLong();

    private static final long CLOSE_MS = 1000;

    private final EventLoops loops;
    private final RequestThreads requestThreads = new RequestThreads();
    private final NetworkResources shared;
    private final List<KafkaListener> listeners = new CopyOnWriteArrayList<>();
    private final ConcurrentHashMap<EventLoop, EventLoopConnections> connections = new ConcurrentHashMap<>();
    private volatile BooleanSupplier closedExternally = () -> false;

    /// The caller keeps ownership of `loops`, and closes them after this.
    public SocketServer(EventLoops loops, NetworkSettings settings, NetworkMeter metrics) {
        this.loops = loops;
        this.shared = new NetworkResources(settings, metrics, requestThreads, () -> closedExternally.getAsBoolean());
    }

    /// Binds the address and starts to accept connections. Blocks only for the bind. Port 0 picks a free port.
    public KafkaListener listen(
            String name, InetSocketAddress address, ListenerSecurity security, RequestHandler handler)
            throws BindFailure {
        return listen(name, BoundPort.bind(loops, name, address), security, handler);
    }

    /// Starts to accept the connections of `port`, and closes it when this server closes.
    public KafkaListener listen(String name, BoundPort port, ListenerSecurity security, RequestHandler handler) {
        KafkaListener listener = KafkaListener.accept(
                name, port, security, handler, shared, LAST_ID::incrementAndGet, this::connectionsOf);
        listeners.add(listener);
        return listener;
    }

    public int connectionCount() {
        return shared.limits().total();
    }

    /// Bytes that request frames hold at this moment.
    public long requestMemoryBytes() {
        return shared.budget().usedBytes() + shared.unauthenticatedBudget().usedBytes();
    }

    /// With false, closes all connections and rejects new ones until it is called with true. A client that waits
    /// for a metadata change gets its response first. The ports stay bound.
    public void admit(boolean accepting) {
        shared.limits().admit(accepting);
        if (!accepting) forEach(KafkaConnection::disconnect);
    }

    /// While `closing` is true, a connection that ends may have been shut down by another process on this node's
    /// behalf, and does not count as closed by its peer.
    public void closedExternallyWhile(BooleanSupplier closing) {
        closedExternally = closing;
    }

    /// Closes all connections without TLS, after the responses to their requests in flight.
    public void closePlaintextConnections() {
        forEach(connection -> {
            SecurityProtocol protocol = connection.client().protocol();
            if (protocol == SecurityProtocol.PLAINTEXT || protocol == SecurityProtocol.SASL_PLAINTEXT)
                connection.drain();
        });
    }

    /// Stops accepting and reading, waits up to `boundMs` for the responses in flight, then closes all connections.
    /// Idempotent. Blocks, so do not call it on an event loop.
    public void close(long boundMs) {
        listeners.forEach(KafkaListener::stopAccepting);
        try {
            forEach(KafkaConnection::drain);
            shared.limits().awaitNone(boundMs);
            forEach(KafkaConnection::close);
            shared.limits().awaitNone(CLOSE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            requestThreads.close();
        }
    }

    private void forEach(Consumer<KafkaConnection> action) {
        for (EventLoopConnections on : connections.values())
            on.loop().execute(() -> on.open().forEach(action));
    }

    private EventLoopConnections connectionsOf(EventLoop loop) {
        return connections.computeIfAbsent(loop, own -> new EventLoopConnections(own, shared.settings()));
    }
}
