package io.chronik.server.security.limits;

import io.chronik.metadata.security.QuotaKind;

/// Counts throttled requests. Called on any thread; must be cheap and must not throw.
@FunctionalInterface
public interface LimitMeter {
    /// A client was throttled by its quota of this kind.
    void onThrottled(QuotaKind kind);

    LimitMeter NONE = _ -> {};
}
