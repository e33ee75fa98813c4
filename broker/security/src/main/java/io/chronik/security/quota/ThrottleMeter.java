package io.chronik.security.quota;

import io.chronik.metadata.security.QuotaKind;

/// Counts throttled requests. Called on any thread; must be cheap and must not throw.
@FunctionalInterface
public interface ThrottleMeter {
    /// A client was throttled by its quota of this kind.
    void onThrottled(QuotaKind kind);

    ThrottleMeter NONE = _ -> {};
}
