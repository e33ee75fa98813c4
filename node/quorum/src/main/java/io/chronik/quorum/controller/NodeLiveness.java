package io.chronik.quorum.controller;

import io.chronik.metadata.Command.RecordNodeIndexes.NodeIndex;
import io.chronik.metadata.NodeImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The controller's view of which nodes are alive. Each node has a deadline that its heartbeats extend. When the
/// connection of its last heartbeat closes, a shorter grace period begins, in which it may reconnect.
///
/// Time during which the controller itself was paused does not count, because it could not have received
/// heartbeats. Owned by the controller's lane.
public final class NodeLiveness {
    /// @param sessionMs the longest time without a heartbeat
    /// @param graceMs the time to reconnect after the connection has closed
    /// @param tickMs how often the controller checks, which also lets it detect its own pauses
    public record Times(long sessionMs, long graceMs, long tickMs) {}

    /// A registration whose deadline has passed, with the reason for the log.
    public record Expired(int node, long epoch, String reason) {}

    public static final long NO_CONNECTION = -1;

    private static final class Session {
        final long epoch;
        long deadlineMs;
        long connection = NO_CONNECTION;
        boolean closed;
        /// The index that the node must have applied before it is unfenced.
        long neededIndex;
        /// The index that it has applied.
        long index = -1;

        Session(long epoch, long deadlineMs, long neededIndex) {
            this.epoch = epoch;
            this.deadlineMs = deadlineMs;
            this.neededIndex = neededIndex;
        }
    }

    private final Times times;
    private final Map<Integer, Session> sessions = new HashMap<>();
    private long dueMs;

    public NodeLiveness(Times times, long nowMs) {
        this.times = times;
        this.dueMs = nowMs;
    }

    /// This node has become the controller. Every registered node gets a full session timeout, except the former
    /// controller, which has already been silent for `silentMs`. `appliedIndex` covers all registrations.
    public void onTakeOver(
            Collection<NodeImage> nodes, int formerController, long silentMs, long appliedIndex, long nowMs) {
        sessions.clear();
        for (NodeImage node : nodes) {
            long left = node.id() == formerController ? Math.max(0, times.sessionMs() - silentMs) : times.sessionMs();
            sessions.put(node.id(), new Session(node.epoch(), nowMs + left, appliedIndex));
        }
        dueMs = nowMs;
    }

    /// A process is registering. The index that it must reach is known once its registration is committed.
    public void onRegistering(int node, long epoch, long nowMs) {
        Session present = sessions.get(node);
        if (present != null && present.epoch >= epoch) return;
        sessions.put(node, new Session(epoch, nowMs + times.sessionMs(), Long.MAX_VALUE));
    }

    /// The registration has been committed at or before `index`.
    public void onRegistered(int node, long epoch, long index) {
        Session session = of(node, epoch);
        if (session != null && session.neededIndex == Long.MAX_VALUE) session.neededIndex = index;
    }

    /// Records a heartbeat of the current registration `epoch` on `connection`. Returns whether the node has caught
    /// up enough to be unfenced.
    public boolean onHeartbeat(int node, long epoch, long connection, long index, long nowMs) {
        Session session = sessions.get(node);
        if (session != null && session.epoch > epoch) return false;
        if (session == null || session.epoch < epoch) {
            // The registration is unknown here, and so is the index to reach, until a takeover sets it.
            session = new Session(epoch, 0, Long.MAX_VALUE);
            sessions.put(node, session);
        }
        session.deadlineMs = nowMs + times.sessionMs();
        // A heartbeat can arrive late on a connection that the node has given up, and is about to close.
        if (session.closed || connection > session.connection) session.connection = connection;
        session.closed = false;
        session.index = Math.max(session.index, index);
        return session.index >= session.neededIndex;
    }

    /// A connection of the node has closed.
    public void onDisconnected(int node, long connection, long nowMs) {
        Session session = sessions.get(node);
        if (session == null || session.closed || session.connection != connection) return;
        close(session, nowMs);
    }

    /// The node's port refuses connections, and it has been disconnected since `sinceMs`. This counts only if it has
    /// sent no heartbeat since the takeover.
    public void onRefused(int node, long epoch, long sinceMs) {
        Session session = of(node, epoch);
        if (session != null && session.connection == NO_CONNECTION) close(session, sinceMs);
    }

    private void close(Session session, long sinceMs) {
        session.closed = true;
        session.deadlineMs = Math.min(session.deadlineMs, sinceMs + times.graceMs());
    }

    /// Returns each expired registration once. Called at [#nextDueMs] or later.
    public List<Expired> expired(long nowMs) {
        long lateMs = nowMs - dueMs;
        if (lateMs > times.sessionMs() / 4) {
            for (Session session : sessions.values()) session.deadlineMs += lateMs;
        }
        List<Expired> expired = new ArrayList<>();
        for (Iterator<Map.Entry<Integer, Session>> all = sessions.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<Integer, Session> one = all.next();
            Session session = one.getValue();
            if (session.deadlineMs > nowMs) continue;
            expired.add(new Expired(
                    one.getKey(),
                    session.epoch,
                    session.closed
                            ? "its heartbeat connection closed"
                            : "it sent no heartbeat within broker.session.timeout.ms"));
            session.deadlineMs = Long.MAX_VALUE / 2;
        }
        dueMs = nowMs;
        return expired;
    }

    /// When to call [#expired] next.
    public long nextDueMs(long nowMs) {
        long next = nowMs + times.tickMs();
        for (Session session : sessions.values()) next = Math.min(next, session.deadlineMs);
        dueMs = Math.max(next, nowMs);
        return dueMs;
    }

    /// Whether each of `nodes` has applied `index`.
    public boolean haveApplied(Collection<Integer> nodes, long index) {
        for (int node : nodes) {
            Session session = sessions.get(node);
            if (session == null || session.index < index) return false;
        }
        return true;
    }

    /// Whether the node has sent a heartbeat to this controller, and that connection is still open.
    public boolean isHeard(int node) {
        Session session = sessions.get(node);
        return session != null && session.connection != NO_CONNECTION && !session.closed;
    }

    /// The metadata index that each node last reported.
    public List<NodeIndex> indexes() {
        List<NodeIndex> indexes = new ArrayList<>();
        sessions.forEach((node, session) -> {
            if (session.index >= 0) indexes.add(new NodeIndex(node, session.epoch, session.index));
        });
        return indexes;
    }

    private @Nullable Session of(int node, long epoch) {
        Session session = sessions.get(node);
        return session != null && session.epoch == epoch ? session : null;
    }
}
