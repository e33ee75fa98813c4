package io.chronik.security.authorization;

import io.chronik.api.authorization.ResourcePermission;
import io.chronik.base.Cap;
import io.chronik.net.ClientConnection;
import io.chronik.security.acl.AuthorizationState;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// Caches one connection's authorization decisions for Produce and Fetch, until the ACLs or the principal change.
/// Thread-safe.
final class DecisionCache {
    /// The cache is cleared at this size, which limits a client that keeps using new names to about 100 KB.
    static final Cap MAX = Cap.of("security.decisions", 500, 1);

    final AuthorizationState state;
    final KafkaPrincipal principal;
    private final Map<ResourcePermission, Boolean> decisions = new ConcurrentHashMap<>();

    DecisionCache(AuthorizationState state, KafkaPrincipal principal) {
        this.state = state;
        this.principal = principal;
    }

    /// Whether the cache is still valid for `connection`. States are compared by identity, which is cheap.
    @SuppressWarnings("ReferenceEquality")
    boolean isValidFor(AuthorizationState now, ClientConnection connection) {
        return state == now && principal.equals(connection.principal());
    }

    boolean of(ResourcePermission requested, Predicate<ResourcePermission> decide) {
        Boolean before = decisions.get(requested);
        if (before != null) return before;
        boolean decided = decide.test(requested);
        if (MAX.isReachedBy(decisions.size())) decisions.clear();
        decisions.put(requested, decided);
        return decided;
    }
}
