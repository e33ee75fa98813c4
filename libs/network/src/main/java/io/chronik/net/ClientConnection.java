package io.chronik.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/// The connection of a request, as handlers see it.
public interface ClientConnection {
    /// Unique within this process.
    long id();

    /// The name of the listener that accepted it, such as PLAINTEXT.
    String listener();

    InetAddress peer();

    /// 0 if the connection has no socket of its own.
    default int peerPort() {
        return 0;
    }

    /// [KafkaPrincipal#ANONYMOUS] until the client has authenticated with a certificate or SASL.
    KafkaPrincipal principal();

    /// When the validity of the client's certificate starts, in milliseconds since the epoch; 0 without one.
    default long certificateNotBeforeMs() {
        return 0;
    }

    /// A listener may accept several protocols, so this is final only once the first request has arrived.
    SecurityProtocol protocol();

    /// The local address it connected to.
    InetSocketAddress local();

    /// The client software from its ApiVersions request, sanitized; "unknown" before that request.
    String softwareName();

    String softwareVersion();

    /// Runs tasks in order on the connection's event loop. Tasks must not block, and are dropped once the
    /// connection has closed.
    Executor eventLoop();

    /// Runs `event` once when the connection closes, or immediately if it is closed already. Cancel an event that
    /// belongs to one request when that request completes, or it is retained for the life of the connection.
    CloseEvent onClose(Runnable event);

    /// Whether the client or the network ended the connection, and not this node or its sentinel. Meaningful from the
    /// first close event on.
    default boolean closedByPeer() {
        return true;
    }

    /// Runs `event` once, on the event loop, when the last request of a client that shuts down has to wait. A long poll
    /// should then end, because librdkafka's `close` waits for the response behind it.
    default void onLeaving(Runnable event) {}

    /// A registered event.
    @FunctionalInterface
    interface CloseEvent {
        /// Prevents the event from running, unless it has started. Idempotent and thread-safe.
        void cancel();
    }
}
