package io.chronik.bench.load.encoded;

import io.chronik.bench.load.CpuSeconds;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import io.chronik.bench.load.Target;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ByteBufferSend;
import org.apache.kafka.common.network.NetworkReceive;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.LogContext;

/// Sends an [EncodedLoad] to one broker from the caller's thread. The Java client's network layer does TLS and SASL.
public final class EncodedProducers implements AutoCloseable {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final int POLL_MS = 100;

    private final Target target;
    private final EncodedLoad load;
    private final List<EncodedRequest> requests = new ArrayList<>();
    private final Metrics metrics = new Metrics();
    private final Selector selector;

    /// The connections that can take a request, in the order in which they could.
    private final Queue<Connection> free = new ArrayDeque<>();

    private final List<Connection> connections = new ArrayList<>();
    private long sent;
    private long acknowledged;
    private long sentValueBytes;

    private static final class Connection {
        final String id;
        int inFlight;
        boolean isSending;
        boolean isFree;

        Connection(int index) {
            this.id = Integer.toString(index);
        }
    }

    /// Connects. The topic has [EncodedLoad#PARTITIONS] partitions.
    public EncodedProducers(Target target, String topic, EncodedLoad load, Supplier<byte[]> values) {
        this.target = target;
        this.load = load;
        for (int i = 0; i < EncodedLoad.PARTITIONS; i++) requests.add(EncodedRequest.of(topic, i, load, values));
        LogContext log = new LogContext();
        var settings = new AdminClientConfig(
                target.settings(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, target.bootstrap())));
        this.selector = new Selector(
                Selector.NO_IDLE_TIMEOUT_MS,
                metrics,
                Time.SYSTEM,
                "bench",
                ClientUtils.createChannelBuilder(settings, Time.SYSTEM, log),
                log);
        for (int i = 0; i < load.connections(); i++) connections.add(connect(new Connection(i)));
        connections.forEach(this::offer);
    }

    public long acknowledgedRecords() {
        return acknowledged * load.recordsPerRequest();
    }

    /// Sends for `seconds`. The time ends with the last response.
    public Measured run(double seconds) {
        long sentBefore = sent;
        long bytesBefore = sentValueBytes;
        CpuSeconds cpuBefore = target.cpu();
        long beginNs = System.nanoTime();
        for (long elapsedNs = 0; elapsedNs < seconds * 1e9; elapsedNs = System.nanoTime() - beginNs) {
            long due = load.rate() == 0 ? Long.MAX_VALUE : sentBefore + (long) (elapsedNs / 1e9 * load.rate());
            while (sent < due && !free.isEmpty()) send(free.remove());
            // The selector cannot wait for less than a millisecond.
            if (acknowledged == sent) LockSupport.parkNanos(50_000);
            else poll(load.rate() == 0 ? POLL_MS : 1);
        }
        pollUntil(() -> acknowledged == sent);
        double took = (System.nanoTime() - beginNs) / 1e9;
        CpuSeconds cpu = target.cpu().minus(cpuBefore);
        long count = sent - sentBefore;
        return Measured.of(count * load.recordsPerRequest(), sentValueBytes - bytesBefore, took, cpu)
                .with(Metric.CPU_PERCENT, 100 * cpu.broker() / took);
    }

    private Connection connect(Connection connection) {
        var address = new InetSocketAddress(Utils.getHost(target.bootstrap()), Utils.getPort(target.bootstrap()));
        try {
            selector.connect(
                    connection.id, address, Selectable.USE_DEFAULT_BUFFER_SIZE, Selectable.USE_DEFAULT_BUFFER_SIZE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        pollUntil(() -> selector.isChannelReady(connection.id));
        return connection;
    }

    private void send(Connection connection) {
        EncodedRequest request = requests.get((int) (sent++ % requests.size()));
        sentValueBytes += request.valueBytes();
        connection.isFree = false;
        connection.isSending = true;
        connection.inFlight++;
        selector.send(new NetworkSend(
                connection.id, new ByteBufferSend(request.frame().duplicate())));
    }

    private void pollUntil(BooleanSupplier isDone) {
        long endNs = System.nanoTime() + TIMEOUT_NS;
        while (!isDone.getAsBoolean()) {
            if (System.nanoTime() - endNs > 0) throw new IllegalStateException("the broker does not respond");
            poll(POLL_MS);
        }
    }

    private void poll(int timeoutMs) {
        try {
            selector.poll(timeoutMs);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (!selector.disconnected().isEmpty()) throw new IllegalStateException("the broker closed a connection");
        for (NetworkSend done : selector.completedSends()) {
            Connection connection = connections.get(Integer.parseInt(done.destinationId()));
            connection.isSending = false;
            offer(connection);
        }
        for (NetworkReceive response : selector.completedReceives()) {
            EncodedRequest.checkResponse(response.payload());
            acknowledged++;
            Connection connection = connections.get(Integer.parseInt(response.source()));
            connection.inFlight--;
            offer(connection);
        }
    }

    private void offer(Connection connection) {
        if (connection.isFree || connection.isSending || connection.inFlight == load.inFlight()) return;
        connection.isFree = true;
        free.add(connection);
    }

    @Override
    public void close() {
        try (metrics) {
            selector.close();
        }
    }
}
