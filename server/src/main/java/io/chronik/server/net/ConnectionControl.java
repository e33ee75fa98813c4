package io.chronik.server.net;

import java.util.function.Consumer;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/// A connection as those see it who find out who is there. On its event loop.
public interface ConnectionControl {
    ClientConnection client();

    /// From now on its requests are those of `principal`; what is being handled already is not looked at again.
    void identify(KafkaPrincipal principal);

    /// Frames that begin from now on may have up to `maxBytes`, and never more than the listener takes of anybody.
    void limitFrames(int maxBytes);

    /// True: takes no frame until it is told false; what has arrived waits. One answer at a time can then decide what
    /// becomes of the next frame.
    void hold(boolean held);

    /// Takes no frame for `ms` from now on, or until a later end that was set before. Any thread.
    void pause(long ms);

    /// Frames are handed to `tokens` as they come, without a header, and are no requests; null: they are again.
    void takeTokens(@Nullable Consumer<byte[]> tokens);

    /// Sends a frame without a header, as the answer to a token.
    void sendToken(byte[] token);

    /// Runs `event` after `delayMs`, unless the connection has closed by then or it is cancelled.
    ClientConnection.CloseEvent after(long delayMs, Runnable event);

    /// Takes no more requests, sends the answers to those it has, then closes.
    void finish();

    /// At once, whatever is under way.
    void close();
}
