package io.chronik.security.sasl;

import java.util.function.BooleanSupplier;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// The result of a successful authentication.
///
/// @param expiresMs the wall-clock time at which the credential expires; `NEVER` for passwords
/// @param stillExists false once the user or token has been deleted; thread-safe and cheap
record AuthenticatedUser(KafkaPrincipal principal, long expiresMs, BooleanSupplier stillExists) {
    static final long NEVER = Long.MAX_VALUE;

    /// The session lifetime from `nowMs` that is reported to the client, where 0 means unlimited (KIP-368). A
    /// `maxMs` of 0 sets no limit.
    long lifetimeMs(long nowMs, long maxMs) {
        if (expiresMs == NEVER) return Math.max(0, maxMs);
        long left = Math.max(1, expiresMs - nowMs);
        return maxMs > 0 ? Math.min(left, maxMs) : left;
    }
}
