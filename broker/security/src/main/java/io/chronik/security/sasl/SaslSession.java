package io.chronik.security.sasl;

/// The session of an authenticated connection.
///
/// @param expiresNs monotonic time; valid only if `expires`
/// @param renewedNs when the client started to re-authenticate; valid only if `renewed`
record SaslSession(
        String mechanism, AuthenticatedUser user, boolean expires, long expiresNs, boolean renewed, long renewedNs) {
    private static final long MIN_REAUTHENTICATION_INTERVAL_NS = 1_000_000_000L;

    boolean isExpired(long nowNs) {
        return expires && nowNs - expiresNs >= 0;
    }

    /// Whether the client may re-authenticate now. As in Kafka, only a session that expires can, and at most once a
    /// second.
    boolean mayReauthenticate(long nowNs) {
        return expires && (!renewed || nowNs - renewedNs >= MIN_REAUTHENTICATION_INTERVAL_NS);
    }
}
