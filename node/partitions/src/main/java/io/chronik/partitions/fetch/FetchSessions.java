package io.chronik.partitions.fetch;

import io.chronik.base.Cap;
import io.chronik.base.MemoryPool;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;

/// The incremental fetch sessions of this node, limited by their memory. At the limit, a new session evicts the
/// least recently used one if that has been idle for two minutes. Otherwise the client continues without a session
/// (KIP-227). Thread-safe.
final class FetchSessions {
    /// From this many on, a new session also evicts an idle one while there is memory.
    private static final Cap KEPT_SESSIONS = Cap.of("fetch.kept-sessions", 1_000, 1);

    private static final long EVICTABLE_AFTER_MS = 120_000;

    private record Slot(FetchSession session, long lastUsedMs, long bytes) {}

    /// The sessions in order of last use.
    private final Map<Integer, Slot> slots = new LinkedHashMap<>();
    private final RandomGenerator random;
    private final MemoryPool memory;

    FetchSessions(RandomGenerator random, MemoryPool memory) {
        this.memory = memory;
        this.random = random;
    }

    /// Adds the session that `withId` makes, which will take `bytes`. Empty if there is not enough memory.
    synchronized Optional<FetchSession> create(IntFunction<FetchSession> withId, long bytes, long nowMs) {
        if (KEPT_SESSIONS.isReachedBy(slots.size())) evictIdle(nowMs);
        if (!makeRoom(bytes, nowMs)) return Optional.empty();
        FetchSession session = withId.apply(freeId());
        slots.put(session.id(), new Slot(session, nowMs, bytes));
        memory.add(bytes);
        return Optional.of(session);
    }

    /// Accounts for a change in the session's partitions. Returns false if the session has been removed, which
    /// happens here if it no longer fits.
    synchronized boolean onUpdated(FetchSession session, long nowMs) {
        Slot slot = slots.get(session.id());
        if (slot == null) return false;
        if (!memory.fits(session.bytes() - slot.bytes)) session.dropForgotten();
        long growth = session.bytes() - slot.bytes;
        if (growth == 0) return true;
        if (!makeRoom(growth, nowMs)) {
            remove(session.id());
            return false;
        }
        slots.put(session.id(), new Slot(session, slot.lastUsedMs, slot.bytes + growth));
        memory.add(growth);
        return true;
    }

    private boolean makeRoom(long bytes, long nowMs) {
        while (!memory.fits(bytes)) {
            if (slots.isEmpty() || !evictIdle(nowMs)) {
                var _ = memory.reject("A fetch session (the consumer continues without one)", bytes);
                return false;
            }
        }
        return true;
    }

    private boolean evictIdle(long nowMs) {
        Slot oldest = slots.values().iterator().next();
        if (nowMs - oldest.lastUsedMs < EVICTABLE_AFTER_MS) return false;
        remove(oldest.session.id());
        return true;
    }

    private int freeId() {
        int id = random.nextInt(1, Integer.MAX_VALUE);
        while (slots.containsKey(id)) id = random.nextInt(1, Integer.MAX_VALUE);
        return id;
    }

    synchronized Optional<FetchSession> use(int id, long nowMs) {
        Slot slot = slots.remove(id);
        if (slot == null) return Optional.empty();
        slots.put(id, new Slot(slot.session, nowMs, slot.bytes));
        return Optional.of(slot.session);
    }

    synchronized void remove(int id) {
        Slot slot = slots.remove(id);
        if (slot == null) return;
        memory.add(-slot.bytes);
        slot.session.close();
    }
}
