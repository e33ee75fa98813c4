package io.chronik.net.transport;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// A connection that this node opened, which sends and receives frames. Use it only on its [Dialer]'s lane.
public interface OutboundConnection {
    /// Sends the bytes as one frame. A failure to send closes the connection.
    void send(ByteBuffer frame);

    /// Closes the connection, whether or not it has opened. [Events#onClosed] follows later.
    void close();

    /// The connection's events, delivered on the dialer's lane.
    interface Events {
        void onOpen();

        /// Bytes have arrived, which need not complete a frame.
        default void onBytes() {}

        /// A frame without its size prefix. It is valid until `release` is run, which must happen once, on any
        /// thread.
        void onFrame(ByteBuffer frame, Runnable release);

        /// The last event, delivered once. `failure` is why connecting failed or the connection broke, or null if
        /// the peer closed it.
        void onClosed(@Nullable Throwable failure);
    }
}
