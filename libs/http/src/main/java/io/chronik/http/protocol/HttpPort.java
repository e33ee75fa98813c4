package io.chronik.http.protocol;

import io.chronik.net.NetworkMeter;
import io.chronik.net.listener.CustomProtocolListener;
import io.chronik.net.tls.Encryption;
import io.chronik.net.tls.TlsRejections;
import io.chronik.net.transport.BindFailure;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// A port that serves HTTP, with or without TLS; the first byte of a connection tells which. It limits the number of
/// connections, the time for a request to arrive, and the time for which a response may stall.
public final class HttpPort implements AutoCloseable {
    /// Called on a virtual thread. May block, and must not throw.
    public interface Handler {
        Response respond(Request request);

        /// The response to a request that the port rejects. `target` is from its first line, and is not validated.
        default Response reject(HttpError error, String target) {
            return error.toResponse(target);
        }

        /// The kind of a read of `path`. Unlike the other methods, it runs on the event loop and must not block.
        default RequestKind kindOf(String path) {
            return RequestKind.OTHER;
        }
    }

    /// @param requests how many are served at a time, apart from probes and monitoring; see [OpenConnections]
    /// @param requestMs the time for a request to arrive, including the TLS handshake
    /// @param stallMs the time for which a response may make no progress
    /// @param idleMs the time between two requests
    public record Limits(int requests, long requestMs, long stallMs, long idleMs) {
        public static final Limits DEFAULTS =
                of(Runtime.getRuntime().maxMemory(), CustomProtocolListener.Limits.ofThisProcess());

        /// Leaves most file descriptors to logs and Kafka clients.
        static Limits of(long heapBytes, int possibleConnections) {
            long requests = Math.min(heapBytes / (2 << 20), possibleConnections / 16);
            return new Limits(Math.clamp(requests, 200, Integer.MAX_VALUE), 10_000, 60_000, 30_000);
        }
    }

    /// The state that the connections of a port share.
    record Shared(
            Limits limits,
            Encryption encryption,
            TlsRejections rejections,
            Handler handler,
            Executor threads,
            OpenConnections connections,
            BodyMemory bodies) {}

    private static final String LISTENER = "HTTP";

    private final CustomProtocolListener port;
    private final ExecutorService threads;

    private HttpPort(CustomProtocolListener port, ExecutorService threads) {
        this.port = port;
        this.threads = threads;
    }

    /// Binds the port and starts to serve.
    public static HttpPort open(
            InetSocketAddress address, Limits limits, Encryption encryption, NetworkMeter metrics, Handler handler)
            throws BindFailure {
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        TlsRejections rejections = new TlsRejections(LISTENER, metrics);
        Shared shared = new Shared(
                limits,
                encryption,
                rejections,
                handler,
                threads,
                new OpenConnections(limits.requests),
                new BodyMemory(Runtime.getRuntime().maxMemory()));
        CustomProtocolListener port = CustomProtocolListener.open(
                LISTENER,
                address,
                new CustomProtocolListener.Limits(Integer.MAX_VALUE, limits.requestMs),
                encryption,
                rejections,
                connection -> new HttpConnection(connection, shared).begin());
        return new HttpPort(port, threads);
    }

    public InetSocketAddress address() {
        return port.address();
    }

    /// Stops at once and aborts the requests in progress.
    @Override
    public void close() {
        port.closeConnections();
        threads.shutdownNow();
        threads.close();
        port.close();
    }
}
