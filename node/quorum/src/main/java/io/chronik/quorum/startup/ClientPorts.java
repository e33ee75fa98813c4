package io.chronik.quorum.startup;

import static java.util.Objects.requireNonNull;

import io.chronik.base.Lane;
import io.chronik.net.transport.BindFailure;
import io.chronik.net.transport.BoundPort;
import io.chronik.net.transport.EventLoops;
import io.chronik.net.transport.ReservedPort;
import java.util.HashMap;
import java.util.Map;

/// Binds the ports of the client listeners, normally when the node is ready to serve.
///
/// When the whole cluster restarts, clients have no other node to turn to, and one that is refused backs off for up
/// to a second. So the ports can be [bound early][#bindEarly], and connections then wait in the backlog
/// (`docs/design/replication.md`). Used by the thread that starts the node, apart from the timer.
public final class ClientPorts implements AutoCloseable {
    /// A node that does not serve by then may be cut off from a working cluster, and must not keep clients waiting.
    static final long MAX_EARLY_MS = 3_000;

    private final EventLoops loops;
    private final Map<String, ReservedPort> reserved;

    /// The ports that were bound early, and have not been taken. Guarded by this, like the next field.
    private final Map<String, BoundPort> early = new HashMap<>();

    private boolean expired;

    /// `reserved` is by listener name.
    public ClientPorts(EventLoops loops, Map<String, ReservedPort> reserved) {
        this.loops = loops;
        this.reserved = reserved;
    }

    /// Binds all ports now, and closes those again that are not taken within [#MAX_EARLY_MS].
    public void bindEarly(Lane timers) throws BindFailure {
        for (String listener : reserved.keySet()) keep(listener, bind(listener));
        timers.after(MAX_EARLY_MS, this::close);
    }

    /// The listener's port, which the caller must close.
    public BoundPort take(String listener) throws BindFailure {
        BoundPort port;
        synchronized (this) {
            port = early.remove(listener);
            if (port != null && !expired) return port;
        }
        if (port != null) port.awaitClosed();
        return bind(listener);
    }

    private synchronized void keep(String listener, BoundPort port) {
        early.put(listener, port);
    }

    private BoundPort bind(String listener) throws BindFailure {
        return BoundPort.bind(
                loops, listener, requireNonNull(reserved.get(listener)).handOver());
    }

    /// Closes the ports that have not been taken. Does not block.
    @Override
    public synchronized void close() {
        if (!expired) early.values().forEach(BoundPort::close);
        expired = true;
    }
}
