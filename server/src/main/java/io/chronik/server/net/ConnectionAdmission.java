package io.chronik.server.net;

import java.net.InetAddress;

/// Who may connect to a listener, and how fast. On event loops: cheap.
public interface ConnectionAdmission {
    ConnectionAdmission ANYBODY = new ConnectionAdmission() {
        @Override
        public Result enter(InetAddress peer) {
            return Result.WELCOME;
        }

        @Override
        public void leave(InetAddress peer) {}
    };

    /// @param taken whether the connection may stay
    /// @param waitMs for so long the listener accepts nobody else; or, for one that is not taken, it stays
    ///     open without being served, so that whoever comes too fast is slowed down
    record Result(boolean accepted, long waitMs) {
        public static final Result WELCOME = new Result(true, 0);
    }

    /// A new connection; it counts until it [leaves][#leave], taken or not.
    Result enter(InetAddress peer);

    void leave(InetAddress peer);
}
