package io.chronik.security.sasl;

import io.chronik.host.config.sasl.SaslConfig;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// One listener's SASL settings and mechanisms.
///
/// @param mechanisms by their SASL names
/// @param timeoutMs how long a client may take to authenticate; extended while the node itself is computing
/// @param required if false, a client that does not start with a SASL handshake continues unauthenticated
record SaslPolicy(SaslConfig config, Map<String, SaslMechanism> mechanisms, long timeoutMs, boolean required) {
    @Nullable
    SaslMechanism mechanism(String name) {
        return mechanisms.get(name);
    }

    long maxSessionMs(String mechanism) {
        return config.maxSessionMs().getOrDefault(mechanism, 0L);
    }

    /// How long to delay a failure response that took `tookMs` to compute. The total is a multiple of the
    /// configured delay, so timing does not reveal how much work was done.
    long failureDelayMs(long tookMs) {
        long delayMs = config.failureDelayMs();
        return delayMs == 0 ? 0 : delayMs - tookMs % delayMs;
    }
}
