package io.chronik.console.client;

import io.chronik.admin.NodeClient;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;

/// The connections of one user to the cluster. Thread-safe.
final class UserClients implements AutoCloseable {
    private static final int MAX_IDLE_NODE_CLIENTS = 2;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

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

    <T> T withNodeClient(Function<NodeClient, T> work) {
        NodeClient client = take();
        try {
            return work.apply(client);
        } finally {
            giveBack(client);
        }
    }

    private synchronized NodeClient take() {
        return idle.isEmpty() ? new NodeClient(properties) : idle.pop();
    }

    private synchronized void giveBack(NodeClient client) {
        if (isClosed || idle.size() == MAX_IDLE_NODE_CLIENTS) client.close();
        else idle.push(client);
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
            while (!idle.isEmpty()) idle.pop().close();
        }
        admin.close(CLOSE_TIMEOUT);
    }
}
