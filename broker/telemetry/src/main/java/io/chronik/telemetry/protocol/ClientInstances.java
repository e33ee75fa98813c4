package io.chronik.telemetry.protocol;

import io.chronik.net.ClientConnection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// The client instances that this node knows. As in Kafka, an instance is forgotten when the connection that
/// introduced it closes. A connection that invents ids displaces only its own.
///
/// Forgetting an instance loses nothing but its throttling: its next request recreates it. Thread-safe.
final class ClientInstances {
    static final int MAX_INSTANCES = 16_384;
    static final int MAX_PER_CONNECTION = 16;

    private final Map<Uuid, ClientInstance> byId = new HashMap<>();

    /// Keyed by connection id, oldest first.
    private final Map<Long, Deque<Uuid>> introduced = new HashMap<>();

    synchronized @Nullable ClientInstance find(Uuid id) {
        return byId.get(id);
    }

    /// Adds or replaces an instance. A new one is not remembered if there are too many.
    synchronized void put(Uuid id, ClientInstance instance, ClientConnection connection) {
        if (byId.replace(id, instance) != null) return;
        long connectionId = connection.id();
        Deque<Uuid> own = introduced.computeIfAbsent(connectionId, _ -> new ArrayDeque<>(1));
        boolean isFirst = own.isEmpty();
        if (own.size() >= MAX_PER_CONNECTION) byId.remove(own.removeFirst());
        if (byId.size() < MAX_INSTANCES) {
            own.addLast(id);
            byId.put(id, instance);
        }
        if (own.isEmpty()) introduced.remove(connectionId);
        else if (isFirst) connection.onClose(() -> onClosed(connectionId));
    }

    private synchronized void onClosed(long connectionId) {
        Deque<Uuid> own = introduced.remove(connectionId);
        if (own != null) own.forEach(byId::remove);
    }

    synchronized int size() {
        return byId.size();
    }
}
