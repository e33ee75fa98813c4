package io.chronik.junit.hosted;

import io.chronik.metadata.ClusterImage;
import io.chronik.net.ClientConnection;
import io.chronik.net.ClientRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// Which clients are running, and what they use. A client is a client ID with an open connection. Thread-safe.
final class ClientActivity {
    /// Three times the longest default backoff of Kafka's clients.
    private static final Duration RECONNECT_TIME = Duration.ofSeconds(3);

    private final Map<String, Client> clients = new HashMap<>();
    private boolean hasLostMember;

    private static final class Client {
        final Usage usage = new Usage();
        final Map<Long, ClientConnection> connections = new HashMap<>();
        boolean isNew = true;
        boolean isCutOff;
    }

    synchronized void onRequest(ClientRequest request, ClusterImage image) {
        Client client = clients.computeIfAbsent(request.header().clientId(), id -> new Client());
        client.usage.clientIds().add(request.header().clientId());
        client.usage.add(request.body().data(), image);
        ClientConnection connection = request.connection();
        if (client.connections.isEmpty()) client.isCutOff = false;
        if (client.connections.put(connection.id(), connection) == null)
            connection.onClose(() -> onClosed(client, connection));
    }

    private synchronized void onClosed(Client client, ClientConnection connection) {
        client.connections.remove(connection.id());
    }

    synchronized void onStop() {
        clients.values().forEach(client -> client.isCutOff |= !client.connections.isEmpty());
    }

    /// Attributes topics to the clients that have appeared since the last call. An application that starts often
    /// creates its topics with a client that it closes at once.
    synchronized void attributeToNewClients(Set<String> topics) {
        for (Client client : clients.values()) {
            if (client.isNew) client.usage.topics().addAll(topics);
            client.isNew = false;
        }
    }

    /// What the running clients use. Forgets the others.
    Usage ofRunning() {
        RunningNodes.await(RECONNECT_TIME, this::haveReconnected);
        // A client may have just closed. Between two rounds of tasks, an event loop reads its sockets.
        for (int i = 0; i < 3; i++)
            connections().stream().map(ClientActivity::visitEventLoop).toList().forEach(CompletableFuture::join);
        synchronized (this) {
            hasLostMember |= clients.values().stream()
                    .anyMatch(client -> client.connections.isEmpty()
                            && !client.usage.groups().isEmpty());
            clients.values().removeIf(client -> client.connections.isEmpty());
            Usage all = new Usage();
            clients.values().forEach(client -> all.addAll(client.usage));
            return all;
        }
    }

    /// Whether [#ofRunning] has forgotten a member of a group since the last call.
    synchronized boolean takeHasLostMember() {
        boolean result = hasLostMember;
        hasLostMember = false;
        return result;
    }

    private synchronized boolean haveReconnected() {
        return clients.values().stream().noneMatch(client -> client.isCutOff && client.connections.isEmpty());
    }

    private synchronized List<ClientConnection> connections() {
        return clients.values().stream()
                .flatMap(client -> client.connections.values().stream())
                .toList();
    }

    private static CompletableFuture<Void> visitEventLoop(ClientConnection connection) {
        CompletableFuture<Boolean> reached = new CompletableFuture<>();
        var closing = connection.onClose(() -> reached.complete(true));
        connection.eventLoop().execute(() -> reached.complete(true));
        return reached.thenRun(closing::cancel);
    }
}
