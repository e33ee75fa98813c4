package io.chronik.console;

import io.chronik.admin.NodeClient;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;

/// The connections of one visitor to the cluster. Any thread.
final class UserClients implements AutoCloseable {
    private static final int MAX_IDLE_WIRES = 2;
    private static final Duration LAST_CALLS = Duration.ofSeconds(10);

    private final Map<String, Object> properties;
    private final Admin admin;
    private final ArrayDeque<NodeClient> idle = new ArrayDeque<>();
    private boolean isClosed;

    UserClients(Map<String, Object> properties) {
        this.properties = properties;
        this.admin = Admin.create(properties);
    }

    Admin admin() {
        return admin;
    }

    <T> T onWire(Function<NodeClient, T> work) {
        NodeClient wire = take();
        try {
            return work.apply(wire);
        } finally {
            giveBack(wire);
        }
    }

    private synchronized NodeClient take() {
        return idle.isEmpty() ? new NodeClient(properties) : idle.pop();
    }

    private synchronized void giveBack(NodeClient wire) {
        if (isClosed || idle.size() == MAX_IDLE_WIRES) wire.close();
        else idle.push(wire);
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
            while (!idle.isEmpty()) idle.pop().close();
        }
        admin.close(LAST_CALLS);
    }
}
