package io.chronik.net.peer;

import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;

/// A connection to another node, which opens on first use. Thread-safe.
public interface PeerConnection {
    /// Sends a request in the highest version that both sides support. Responses complete in request order, on the
    /// event loop. Fails with `DisconnectException`, `UnsupportedVersionException` or `TimeoutException`. After a
    /// timeout the connection is replaced, because a late response would be mistaken for the next one. The peer may
    /// still have executed a failed request.
    CompletionStage<PeerResponse> send(AbstractRequest.Builder<? extends AbstractRequest> request, int timeoutMs);

    /// `told` is called on the event loop once for each connection that closes or fails to open, before its
    /// requests fail. It must not block.
    void onClosed(Consumer<Reason> told);

    /// Why a connection ended.
    enum Reason {
        /// The connection was refused, so the process has exited.
        REFUSED,
        CLOSED_BY_PEER,
        TIMED_OUT,
        /// The address is unknown or cannot be reached.
        UNREACHABLE,
        CLOSED_HERE
    }

    /// `body`'s records are slices of the received frame: call `release` exactly once, when they have been read.
    record PeerResponse(AbstractResponse body, Runnable release) {}
}
