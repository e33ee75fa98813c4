package io.chronik.net;

import java.util.function.Consumer;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/// The operations on a connection that authentication and throttling need. Call them on the connection's event
/// loop.
public interface ConnectionControl {
    ClientConnection client();

    /// Sets the principal of later requests. Requests that are already being handled are not authorized again.
    void identify(KafkaPrincipal principal);

    /// Limits later frames to `maxBytes`, or to the listener's limit if that is lower.
    void limitFrames(int maxBytes);

    /// While `held`, no frame is processed, and received bytes wait. This lets the result of one authentication
    /// step decide how the next frame is treated.
    void hold(boolean held);

    /// Processes no frame for the next `ms`, or until the end of a longer pause that is in effect. Thread-safe.
    void pause(long ms);

    /// Passes frames to `tokens` as raw SASL tokens, without a request header. Null switches back to requests.
    void takeTokens(@Nullable Consumer<byte[]> tokens);

    /// Sends a raw SASL token, without a response header.
    void sendToken(byte[] token);

    /// Runs `event` after `delayMs`, unless the connection has closed by then or it is cancelled.
    ClientConnection.CloseEvent after(long delayMs, Runnable event);

    /// Stops reading requests, sends the responses to those in flight, then closes.
    void finish();

    /// Closes immediately, dropping the requests in flight.
    void close();
}
