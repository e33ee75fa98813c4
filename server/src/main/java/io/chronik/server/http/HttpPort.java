package io.chronik.server.http;

import io.chronik.server.http.AdminHttp.Content;
import io.chronik.server.net.BindFailure;
import io.chronik.server.net.Encryption;
import io.chronik.server.net.NetListener;
import io.chronik.server.net.OtherPort;
import io.chronik.server.net.TlsRefusals;
import java.net.InetSocketAddress;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/// A port that speaks HTTP, within TLS or plain: the first byte of a connection tells. Connections are
/// bounded, and so is the time that a request and its answer may take.
final class HttpPort implements AutoCloseable {
    /// What is shown to whom; does not throw.
    interface Pages {
        Content answer(Request request);
    }

    /// @param requestMs for a request to be there, with the handshake before it
    /// @param answerMs for the client to take the answer
    /// @param idleMs between requests
    record Limits(int connections, long requestMs, long answerMs, long idleMs) {
        static final Limits DEFAULTS = new Limits(200, 10_000, 60_000, 30_000);
    }

    private static final String LISTENER = "HTTP";
    private static final int LARGE_BODIES = 4;

    private final OtherPort port;
    private final ExecutorService threads;

    private HttpPort(OtherPort port, ExecutorService threads) {
        this.port = port;
        this.threads = threads;
    }

    /// Serves at once.
    static HttpPort open(
            InetSocketAddress address, Limits limits, Encryption encryption, NetListener metrics, Pages pages)
            throws BindFailure {
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        TlsRefusals refusals = new TlsRefusals(LISTENER, metrics);
        Semaphore largeBodies = new Semaphore(LARGE_BODIES);
        OtherPort port = OtherPort.open(
                LISTENER,
                address,
                new OtherPort.Limits(limits.connections, limits.requestMs),
                encryption,
                refusals,
                connection -> new HttpConnection(connection, limits, encryption, refusals, pages, threads, largeBodies)
                        .begin());
        return new HttpPort(port, threads);
    }

    InetSocketAddress address() {
        return port.address();
    }

    /// Stops at once; requests under way are cut.
    @Override
    public void close() {
        port.hangUp();
        threads.shutdownNow();
        threads.close();
        port.close();
    }
}
