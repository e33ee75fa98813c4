package io.chronik.api;

import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Everything that a node and its features have opened. When the node stops, or fails to start, it closes these
/// parts in reverse order, so each part outlives the parts that were built on it. A part that fails to close does
/// not keep the others open.
public final class Lifecycle implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Lifecycle.class);

    private final Deque<AutoCloseable> parts = new ArrayDeque<>();

    /// Registers `part` and returns it. Call it on the thread that starts the node, during a phase. For a part that
    /// is opened later, register its [Lazy][io.chronik.base.Lazy].
    public <T extends AutoCloseable> T onStop(T part) {
        parts.push(part);
        return part;
    }

    @Override
    public void close() {
        for (AutoCloseable part = parts.poll(); part != null; part = parts.poll()) {
            try {
                part.close();
            } catch (Throwable failure) {
                LOG.atError().setCause(failure).log("a part of the node did not close cleanly");
            }
        }
    }
}
