package io.chronik.net;

import java.net.InetAddress;

/// Enforces a listener's limits on the number and rate of connections. Called on event loops, so it must be cheap.
public interface ConnectionAdmission {
    ConnectionAdmission ANYBODY = new ConnectionAdmission() {
        @Override
        public Result enter(InetAddress peer) {
            return Result.WELCOME;
        }

        @Override
        public void leave(InetAddress peer) {}
    };

    /// @param accepted whether the connection may stay open
    /// @param waitMs for an accepted connection, how long the listener pauses before it accepts the next one. A
    ///     rejected connection stays open, unserved, for this long, which slows down a client that reconnects too
    ///     fast
    record Result(boolean accepted, long waitMs) {
        public static final Result WELCOME = new Result(true, 0);
    }

    /// Registers a new connection. Accepted or not, it counts towards the limits until [#leave] is called.
    Result enter(InetAddress peer);

    void leave(InetAddress peer);
}
