package io.chronik.postgres.wire;

import java.io.IOException;
import java.time.Duration;

/// The bytes of one connection, for one thread that may block. An `IOException` means that the client is gone.
public interface Transport {
    /// Returns whether a read can start at once. Waits at most `timeout` for that.
    boolean awaitInput(Duration timeout) throws IOException;

    /// Fails unless all bytes arrive within `timeout`.
    byte[] read(int length, Duration timeout) throws IOException;

    /// Fails if the client stops reading for too long.
    void write(byte[] bytes) throws IOException;

    /// Whether the client has closed the connection. Bytes that it sent before can still be read.
    boolean hasEnded();
}
