package io.chronik.server.http;

import io.chronik.server.http.HttpServer.Content;
import io.chronik.server.net.NetworkMeter;
import io.chronik.server.net.listener.CustomProtocolListener;
import io.chronik.server.net.tls.Encryption;
import io.chronik.server.net.tls.TlsRejections;
import io.chronik.server.net.transport.BindFailure;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/// A port that speaks HTTP, within TLS or plain: the first byte of a connection tells. Connections are
/// bounded, and so is the time that a request may take and that a response may stall.
final class HttpPort implements AutoCloseable {
    /// What is shown to whom; does not throw.
    interface Pages {
        Content answer(Request request);
    }

    /// @param connections that are served; a few more are accepted, to be told so
    /// @param requestMs for a request to arrive, including the handshake before it
    /// @param stallMs for a response to make progress
    /// @param idleMs between requests
    record Limits(int connections, long requestMs, long stallMs, long idleMs) {
        static final Limits DEFAULTS = new Limits(200, 10_000, 60_000, 30_000);
    }

    /// What the connections of a port have in common.
    record Shared(
            Limits limits,
            Encryption encryption,
            TlsRejections refusals,
            Pages pages,
            Executor threads,
            Semaphore connections,
            Semaphore bodyBytes) {}

    private static final String LISTENER = "HTTP";

    private final CustomProtocolListener port;
    private final ExecutorService threads;

    private HttpPort(CustomProtocolListener port, ExecutorService threads) {
        this.port = port;
        this.threads = threads;
    }

    /// Serves at once.
    static HttpPort open(
            InetSocketAddress address, Limits limits, Encryption encryption, NetworkMeter metrics, Pages pages)
            throws BindFailure {
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        TlsRejections refusals = new TlsRejections(LISTENER, metrics);
        Shared shared = new Shared(
                limits,
                encryption,
                refusals,
                pages,
                threads,
                new Semaphore(limits.connections),
                new Semaphore(RequestBody.SHARED_BYTES));
        CustomProtocolListener port = CustomProtocolListener.open(
                LISTENER,
                address,
                new CustomProtocolListener.Limits(
                        limits.connections + Math.ceilDiv(limits.connections, 4), limits.requestMs),
                encryption,
                refusals,
                connection -> new HttpConnection(connection, shared).begin());
        return new HttpPort(port, threads);
    }

    InetSocketAddress address() {
        return port.address();
    }

    /// Stops at once; requests under way are cut.
    @Override
    public void close() {
        port.closeConnections();
        threads.shutdownNow();
        threads.close();
        port.close();
    }
}
