package io.chronik.server.security.sasl;

/// The session of an authenticated connection.
///
/// @param expiresNs monotonic time; valid only if `expires`
/// @param renewedNs when the client started to re-authenticate; valid only if `renewed`
record Session(String mechanism, KnownUser user, boolean expires, long expiresNs, boolean renewed, long renewedNs) {
    private static final long MIN_BETWEEN_LOGINS_NS = 1_000_000_000L;

    boolean isOver(long nowNs) {
        return expires && nowNs - expiresNs >= 0;
    }

    /// Whether the client may re-authenticate now. As in Kafka, only a session that expires can, and at most once a
    /// second.
    boolean mayLogInAgain(long nowNs) {
        return expires && (!renewed || nowNs - renewedNs >= MIN_BETWEEN_LOGINS_NS);
    }
}
