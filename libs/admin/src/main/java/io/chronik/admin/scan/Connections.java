package io.chronik.admin.scan;

import static org.apache.kafka.clients.admin.AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG;

import io.chronik.admin.record.LeaderRequest;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NodeClient;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.utils.Utils;

/// A pool of clients that grows to the number of concurrent requests. Thread-safe.
final class Connections implements LeaderRequest.Transport, AutoCloseable {
    private final Map<String, Object> properties;
    private final List<Node> bootstrap = new ArrayList<>();
    private final Deque<NodeClient> idle = new ArrayDeque<>();
    private final AtomicInteger failedBootstraps = new AtomicInteger();
    private boolean isClosed;

    Connections(Map<String, Object> properties) {
        this.properties = properties;
        for (String server : new AdminClientConfig(properties).getList(BOOTSTRAP_SERVERS_CONFIG))
            bootstrap.add(new Node(-1 - bootstrap.size(), Utils.getHost(server), Utils.getPort(server)));
    }

    /// Sends to a bootstrap server. After a failure, the next request goes to the next one.
    AbstractResponse sendToAny(AbstractRequest.Builder<?> request) {
        Node server = bootstrap.get(Math.floorMod(failedBootstraps.get(), bootstrap.size()));
        try {
            return send(server, request);
        } catch (Failure e) {
            if (!(e.getCause() instanceof NetworkException)) throw e;
            failedBootstraps.incrementAndGet();
            throw new Failure(Utils.formatAddress(server.host(), server.port()) + " is not responding", e.getCause());
        }
    }

    @Override
    public AbstractResponse send(Node node, AbstractRequest.Builder<?> request) {
        NodeClient client = take();
        boolean isReusable = false;
        try {
            AbstractResponse response = client.send(node, request, AbstractResponse.class);
            isReusable = true;
            // The client would count the pause against the timeout of its next request.
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(response.throttleTimeMs()));
            return response;
        } finally {
            if (!isReusable || !keep(client)) client.close();
        }
    }

    private NodeClient take() {
        synchronized (this) {
            if (isClosed) throw new Failure("the connection to the cluster is closed");
            if (!idle.isEmpty()) return idle.pop();
        }
        return new NodeClient(properties);
    }

    private synchronized boolean keep(NodeClient client) {
        if (!isClosed) idle.push(client);
        return !isClosed;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        idle.forEach(NodeClient::close);
        idle.clear();
    }
}
