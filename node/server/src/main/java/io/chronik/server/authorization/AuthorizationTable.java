package io.chronik.server.authorization;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;

/// The [ApiAuthorization] of every API that a node serves to clients. An API without an entry cannot be served, so a
/// handler cannot be left unprotected by accident.
///
/// The core and the features fill the table on the thread that starts the node, before it accepts clients. After that
/// it is only read.
public final class AuthorizationTable {
    private final Map<ApiKeys, ApiAuthorization<?, ?>> entries = new EnumMap<>(ApiKeys.class);

    /// @throws IllegalArgumentException if the API already has an entry
    public void add(ApiAuthorization<?, ?> entry) {
        if (entries.putIfAbsent(entry.api(), entry) != null)
            throw new IllegalArgumentException("the authorization of " + entry.api() + " is defined twice");
    }

    /// @throws IllegalArgumentException if the API has no entry
    public ApiAuthorization<?, ?> get(ApiKeys api) {
        ApiAuthorization<?, ?> entry = entries.get(api);
        if (entry == null) throw new IllegalArgumentException("no authorization is defined for " + api);
        return entry;
    }

    /// The entries in the order of the API keys.
    public List<ApiAuthorization<?, ?>> entries() {
        return List.copyOf(entries.values());
    }
}
