package io.chronik.server.security.rights;

import io.chronik.server.net.ClientConnection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// Caches one connection's authorization decisions for Produce and Fetch, until the ACLs or the principal change.
/// Thread-safe.
final class Decisions {
    /// The cache is cleared at this size, which limits a client that keeps using new names to about 100 KB.
    static final int MAX = 500;

    final SecurityState state;
    final KafkaPrincipal who;
    private final Map<Ask, Boolean> known = new ConcurrentHashMap<>();

    Decisions(SecurityState state, KafkaPrincipal who) {
        this.state = state;
        this.who = who;
    }

    /// Whether the cache is still valid for `connection`. States are compared by identity, which is cheap.
    @SuppressWarnings("ReferenceEquality")
    boolean fit(SecurityState now, ClientConnection connection) {
        return state == now && who.equals(connection.principal());
    }

    boolean of(Ask ask, Predicate<Ask> decide) {
        Boolean before = known.get(ask);
        if (before != null) return before;
        boolean decided = decide.test(ask);
        if (known.size() >= MAX) known.clear();
        known.put(ask, decided);
        return decided;
    }
}
