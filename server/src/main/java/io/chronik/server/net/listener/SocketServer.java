package io.chronik.server.net.listener;

import io.chronik.server.net.NetworkMeter;
import io.chronik.server.net.NetworkSettings;
import io.chronik.server.net.RequestHandler;
import io.chronik.server.net.transport.BindFailure;
import io.chronik.server.net.transport.EventLoops;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/// All listeners of a process, with the limits that their connections share. Start here to read this package:
/// [KafkaListener] accepts, [KafkaConnection] takes requests, which [FrameReader] has cut, and [ResponseQueue] sends
/// the
/// answers in their order, as [ResponseEncoder] builds them.
public final class SocketServer {
    private static final long CLOSE_MS = 1000;

    private final EventLoops loops;
    private final RequestThreads requestThreads = new RequestThreads();
    private final NetworkResources shared;
    private final AtomicLong lastId = new AtomicLong();
    private final List<KafkaListener> listeners = new CopyOnWriteArrayList<>();
    private final ConcurrentHashMap<EventLoop, EventLoopConnections> connections = new ConcurrentHashMap<>();

    /// `loops` stays the caller's to close, after this.
    public SocketServer(EventLoops loops, NetworkSettings settings, NetworkMeter metrics) {
        this.loops = loops;
        this.shared = new NetworkResources(settings, metrics, requestThreads);
    }

    /// Binds and accepts at once; blocks for the bind only. Port 0 takes a free one.
    public KafkaListener listen(
            String name, InetSocketAddress address, ListenerSecurity security, RequestHandler handler)
            throws BindFailure {
        KafkaListener listener = KafkaListener.bind(
                name, address, security, handler, loops, shared, lastId::incrementAndGet, this::connectionsOf);
        listeners.add(listener);
        return listener;
    }

    public int connectionCount() {
        return shared.limits().total();
    }

    /// Bytes that request frames hold at this moment.
    public long requestMemoryBytes() {
        return shared.budget().usedBytes() + shared.budgetOfStrangers().usedBytes();
    }

    /// False: sends everybody away, and whoever comes, until true. Who waits for a change of the cluster goes when
    /// he has his answer. The ports stay bound.
    public void admit(boolean anybody) {
        shared.limits().admit(anybody);
        if (!anybody) forEach(KafkaConnection::sendAway);
    }

    /// Ends those that are not encrypted, after the answers that they wait for.
    public void closePlaintextConnections() {
        forEach(connection -> {
            SecurityProtocol protocol = connection.client().protocol();
            if (protocol == SecurityProtocol.PLAINTEXT || protocol == SecurityProtocol.SASL_PLAINTEXT)
                connection.drain();
        });
    }

    /// Stops accepting and reading, waits up to `boundMs` until what is in flight is answered and sent, closes all
    /// connections. Blocks; not for an event loop. Idempotent.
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
