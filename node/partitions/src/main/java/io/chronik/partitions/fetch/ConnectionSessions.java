package io.chronik.partitions.fetch;

import io.chronik.base.MemoryPool;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The sessions without an id that serve one connection's full requests. A client such as librdkafka names the same
/// partitions in every request, so one session is kept between requests, with its subscriptions. Kept sessions leave
/// half of the memory to incremental ones. Thread-safe.
final class ConnectionSessions {
    private final MemoryPool memory;
    /// Bounded by the connection's requests in flight.
    private final List<FetchSession> inUse = new ArrayList<>(1);

    private @Nullable FetchSession kept;
    private long keptBytes;
    private boolean closed;

    ConnectionSessions(MemoryPool memory) {
        this.memory = memory;
    }

    /// A session that no other request is using. Pass it to [#giveBack] when the request ends.
    synchronized FetchSession take(boolean usesTopicIds, Supplier<FetchSession> fresh) {
        if (kept != null && kept.usesTopicIds() != usesTopicIds) takeKept(kept).close();
        FetchSession session = kept == null ? fresh.get() : takeKept(kept);
        inUse.add(session);
        if (closed) session.close();
        return session;
    }

    private FetchSession takeKept(FetchSession session) {
        memory.add(-keptBytes);
        kept = null;
        return session;
    }

    synchronized void giveBack(FetchSession session) {
        if (!inUse.remove(session)) return;
        long bytes = session.bytes();
        if (closed
                || kept != null
                || memory.usedBytes() + bytes > memory.limit().bytes() / 2) {
            session.close();
            return;
        }
        kept = session;
        keptBytes = bytes;
        memory.add(bytes);
    }

    /// The requests that are waiting get an empty response. Later ones wait as usual.
    synchronized void endWaits() {
        List<FetchSession> waiting = List.copyOf(inUse);
        inUse.clear();
        waiting.forEach(FetchSession::close);
    }

    /// The connection has closed.
    synchronized void close() {
        closed = true;
        if (kept != null) takeKept(kept).close();
        List.copyOf(inUse).forEach(FetchSession::close);
    }
}
