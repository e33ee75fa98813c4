package io.chronik.http;

/// Who may call a [Route]. [AccessGate] enforces it.
public enum AccessLevel {
    /// Anybody who can reach the port, under any host name. For probes and static files.
    PUBLIC,

    /// If authorization is enabled, the caller needs DESCRIBE on the cluster. The `Host` header is checked.
    MONITORING,

    /// Needs no authentication, but requests from other web sites are rejected. For logging in and out.
    SAME_ORIGIN,

    /// Needs an authenticated user, unless the node allows anonymous access. The route acts as [Call#principal], so
    /// the cluster's ACLs apply to what it does. Requests from other web sites are rejected.
    READ,

    /// Like [#READ], for a route that changes something. It is rejected after [Router#rejectWrites].
    WRITE;

    /// API routes take JSON parameters, are protected against cross-site requests, and are unavailable while the node
    /// starts.
    public boolean isApi() {
        return this == SAME_ORIGIN || needsUser();
    }

    public boolean needsUser() {
        return this == READ || this == WRITE;
    }
}
