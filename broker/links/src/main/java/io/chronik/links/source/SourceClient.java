package io.chronik.links.source;

import static java.util.Objects.requireNonNull;

import io.chronik.host.config.HostPort;
import io.chronik.host.names.HostNames;
import io.chronik.host.names.Lookup;
import io.chronik.links.source.SourceResponse.Failed;
import io.chronik.links.source.SourceResponse.Received;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.MetadataRecoveryStrategy;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.network.ChannelState;
import org.apache.kafka.common.network.NetworkReceive;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.utils.internals.LogContext;
import org.jspecify.annotations.Nullable;

/// Sends raw requests to the brokers of a source, in the highest version that both sides support. It connects and
/// reconnects with a backoff, waits while the source throttles it, and explains every failure.
///
/// One thread owns it. That thread either calls [#send] and [#poll], or the blocking [#call].
public final class SourceClient implements AutoCloseable {
    /// The size of a fetch whose response needs no allocation.
    public static final int FETCH_BYTES = 4 << 20;

    private static final int POOLED_BUFFERS = 4;
    private static final long BLOCKING_POLL_MS = 100;

    /// Responses arrive in request order, so a fetch that waits for records has a connection of its own.
    public enum Purpose {
        FETCH,
        METADATA,
        OFFSETS
    }

    private record Endpoint(String host, int port, Purpose purpose) {}

    private record Request(
            AbstractRequest.Builder<?> builder, long timeoutMs, long deadlineMs, Consumer<SourceResponse> done) {}

    /// A connection has at most one request.
    private static final class Connection {
        final Node node;

        @Nullable
        Request request;

        /// The lookup from before the connection is opened.
        @Nullable
        Lookup lookup;

        boolean connecting;
        boolean sent;
        boolean hadResponse;

        Connection(Node node) {
            this.node = node;
        }
    }

    private final SourceConfig source;
    private final ConnectionProblems problems;
    private final SourceBuffers buffers;
    private final NetworkClient client;
    private final Selector selector;
    private final int requestTimeoutMs;
    private final Map<Endpoint, Connection> connections = new HashMap<>();
    private final Map<String, Connection> byId = new HashMap<>();
    /// Called at the end of [#poll], when this object's state is consistent.
    private final List<Runnable> completions = new ArrayList<>();

    /// The lookup of the connection that is being advanced.
    private @Nullable Lookup lookup;

    private boolean hostUnknown;

    /// Blocks while an OAuth token is fetched.
    ///
    /// @throws SourceFailure if the keys cannot be used, or there is no token
    public SourceClient(SourceConfig source, String clientId) {
        this(source, clientId, new SourceBuffers(POOLED_BUFFERS));
    }

    SourceClient(SourceConfig source, String clientId, SourceBuffers buffers) {
        this.buffers = buffers;
        this.source = source;
        this.problems = new ConnectionProblems(source);
        try {
            AdminClientConfig config = new AdminClientConfig(source.clientProperties(clientId));
            SourceNetwork network = SourceNetwork.open(
                    config, new ManualMetadataUpdater(), MetadataRecoveryStrategy.NONE, this::resolve, buffers);
            this.client = network.client();
            this.selector = network.selector();
            this.requestTimeoutMs = config.getInt(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG);
        } catch (KafkaException | IllegalArgumentException failure) {
            throw new SourceFailure(SourceErrors.describe(failure, source));
        }
    }

    /// A silent log context for the classes of Kafka's client that are used with this one.
    public static LogContext silentLog() {
        return SourceNetwork.SILENT;
    }

    /// The link's `request.timeout.ms`.
    public int requestTimeoutMs() {
        return requestTimeoutMs;
    }

    /// Whether the connection has no request, so that [#send] may be called.
    public boolean isIdle(HostPort broker, Purpose purpose) {
        return connection(broker, purpose).request == null;
    }

    /// Connects if necessary and sends the request, once. A later [#poll] calls `done`, at the latest after
    /// `timeoutMs`.
    public void send(
            HostPort broker,
            Purpose purpose,
            AbstractRequest.Builder<?> request,
            long timeoutMs,
            Consumer<SourceResponse> done) {
        Connection connection = connection(broker, purpose);
        if (connection.request != null) throw new IllegalStateException("the connection already has a request");
        connection.request = new Request(request, timeoutMs, monotonicMs() + timeoutMs, done);
    }

    /// Does the network I/O, and completes requests. Returns after `maxWaitMs`, after [#wakeup], or when something
    /// has happened.
    public void poll(long maxWaitMs) {
        long waitMs = maxWaitMs;
        for (Connection connection : connections.values()) waitMs = Math.min(waitMs, advance(connection));
        try {
            onPolled(client.poll(completions.isEmpty() ? waitMs : 0, System.currentTimeMillis()));
        } catch (RuntimeException unparsable) {
            // The other responses of this poll are lost with the exception.
            for (NetworkReceive lost : selector.completedReceives()) buffers.uncount(lost.payload());
            for (Connection connection : connections.values()) reset(connection, problems.notKafka(connection.node));
        }
        // Kafka's client can return without polling the selector, which would then report these a second time.
        selector.clearCompletedReceives();
        selector.disconnected().clear();
        List<Runnable> due = List.copyOf(completions);
        completions.clear();
        due.forEach(Runnable::run);
    }

    /// Ends the current or the next [#poll]. Any thread.
    public void wakeup() {
        client.wakeup();
    }

    /// The brokers, and the leaders of `topics`, from the first bootstrap address that responds. Blocks.
    ///
    /// @throws SourceFailure with the cause for each address, if none responds within `timeoutMs`
    public MetadataResponse metadata(List<String> topics, long timeoutMs) {
        List<HostPort> addresses = source.addresses();
        Set<String> causes = new LinkedHashSet<>();
        for (HostPort address : addresses) {
            try {
                var request = new MetadataRequest.Builder(topics, false);
                return (MetadataResponse) call(address, request, Math.max(1, timeoutMs / addresses.size()));
            } catch (SourceFailure failure) {
                causes.add(requireNonNull(failure.getMessage()));
            }
        }
        throw new SourceFailure(String.join(". Also, ", causes));
    }

    /// Sends one request and waits for the response. Its records stay valid.
    ///
    /// @throws SourceFailure if the broker cannot be reached, or does not respond within `timeoutMs`
    public AbstractResponse call(Node broker, AbstractRequest.Builder<?> request, long timeoutMs) {
        return call(new HostPort(broker.host(), broker.port()), request, timeoutMs);
    }

    /// Like [#call], but empty if the source is too old for the request. If `whileWaiting` throws, close this client.
    public Optional<AbstractResponse> callIfSupported(
            Node broker, AbstractRequest.Builder<?> request, long timeoutMs, Runnable whileWaiting) {
        SourceResponse response = await(new HostPort(broker.host(), broker.port()), request, timeoutMs, whileWaiting);
        return response instanceof Failed failed && failed.isUnsupported()
                ? Optional.empty()
                : Optional.of(bodyOf(response));
    }

    private AbstractResponse call(HostPort broker, AbstractRequest.Builder<?> request, long timeoutMs) {
        return bodyOf(await(broker, request, timeoutMs, () -> {}));
    }

    private SourceResponse await(
            HostPort broker, AbstractRequest.Builder<?> request, long timeoutMs, Runnable whileWaiting) {
        buffers.stopPooling();
        AtomicReference<@Nullable SourceResponse> outcome = new AtomicReference<>();
        send(broker, Purpose.METADATA, request, timeoutMs, outcome::set);
        while (true) {
            poll(BLOCKING_POLL_MS);
            SourceResponse response = outcome.get();
            if (response != null) return response;
            whileWaiting.run();
        }
    }

    private static AbstractResponse bodyOf(SourceResponse response) {
        return switch (response) {
            case Received received -> received.body();
            case Failed failed -> throw new SourceFailure(failed.cause());
        };
    }

    private Connection connection(HostPort broker, Purpose purpose) {
        return connections.computeIfAbsent(new Endpoint(broker.host(), broker.port(), purpose), _ -> {
            Connection connection = new Connection(new Node(byId.size(), broker.host(), broker.port()));
            byId.put(connection.node.idString(), connection);
            return connection;
        });
    }

    /// Takes the connection's request one step further, and returns the time until it needs another.
    private long advance(Connection connection) {
        Request request = connection.request;
        if (request == null) return Long.MAX_VALUE;
        long leftMs = request.deadlineMs() - monotonicMs();
        long nowMs = System.currentTimeMillis();
        Node node = connection.node;
        long throttledMs = client.throttleDelayMs(node, nowMs);
        if (!connection.sent && throttledMs > 0) {
            // The time that the source's quota imposes does not count towards the timeout.
            long deadlineMs = monotonicMs() + throttledMs + request.timeoutMs();
            connection.request = new Request(request.builder(), request.timeoutMs(), deadlineMs, request.done());
            return throttledMs;
        }
        if (leftMs <= 0 || (connection.connecting && client.connectionFailed(node))) {
            boolean isUnresolved = connection.lookup != null && connection.lookup.waitMs() > 0;
            reset(connection, isUnresolved ? problems.unknownHost(node) : problems.timedOut(node));
            return 0;
        }
        if (connection.sent) return leftMs;
        // Kafka's client would block in the lookup, and with it the connections to the other brokers.
        if (connection.lookup == null && !client.isReady(node, nowMs)) {
            connection.lookup = HostNames.SYSTEM.lookUp(node.host());
            connection.lookup.whenEnded(this::wakeup);
        }
        lookup = connection.lookup;
        long lookupMs = lookup == null ? 0 : lookup.waitMs();
        if (lookupMs > 0) return Math.min(leftMs, lookupMs);
        hostUnknown = false;
        if (client.ready(node, nowMs)) {
            connection.connecting = false;
            connection.sent = true;
            // This class enforces the timeout, with a clock that cannot jump.
            client.send(
                    client.newClientRequest(node.idString(), request.builder(), nowMs, true, Integer.MAX_VALUE, null),
                    nowMs);
            return leftMs;
        }
        if (hostUnknown) {
            reset(connection, problems.unknownHost(node));
            return 0;
        }
        connection.connecting = !client.connectionFailed(node);
        return connection.connecting ? leftMs : Math.clamp(client.connectionDelay(node, nowMs), 1, leftMs);
    }

    private void onPolled(List<ClientResponse> responses) {
        Map<String, ByteBuffer> payloads = new HashMap<>();
        for (NetworkReceive receive : selector.completedReceives()) payloads.put(receive.source(), receive.payload());
        for (ClientResponse response : responses) {
            Connection connection = byId.get(response.destination());
            if (connection == null || !connection.sent) continue;
            if (response.versionMismatch() != null) {
                complete(connection, new Failed(SourceErrors.describe(response.versionMismatch(), source), true));
            } else if (response.hasResponse()) {
                ByteBuffer payload = payloads.remove(response.destination());
                Runnable release = payload == null ? () -> {} : () -> buffers.release(payload);
                connection.hadResponse = true;
                complete(
                        connection,
                        new Received(
                                response.responseBody(),
                                response.requestHeader().apiVersion(),
                                release));
            }
        }
        payloads.values().forEach(buffers::release);
        int rejectedSize = buffers.takeRejectedSize();
        for (Map.Entry<String, ChannelState> closed : selector.disconnected().entrySet()) {
            Connection connection = byId.get(closed.getKey());
            if (connection == null) continue;
            String cause = problems.closed(connection.node, closed.getValue(), connection.hadResponse, rejectedSize);
            connection.hadResponse = false;
            complete(connection, new Failed(cause));
        }
    }

    private void reset(Connection connection, String cause) {
        if (connection.request == null) return;
        client.disconnect(connection.node.idString());
        connection.hadResponse = false;
        complete(connection, new Failed(cause));
    }

    private void complete(Connection connection, SourceResponse response) {
        Request request = connection.request;
        connection.request = null;
        connection.lookup = null;
        connection.connecting = false;
        connection.sent = false;
        if (request != null) completions.add(() -> request.done().accept(response));
    }

    private InetAddress[] resolve(String host) throws UnknownHostException {
        hostUnknown = true;
        InetAddress[] addresses = requireNonNull(lookup).addresses().toArray(InetAddress[]::new);
        hostUnknown = false;
        return addresses;
    }

    private static long monotonicMs() {
        return System.nanoTime() / 1_000_000;
    }

    /// Requests that are still open are never completed.
    @Override
    public void close() {
        client.close();
        buffers.stopPooling();
    }
}
