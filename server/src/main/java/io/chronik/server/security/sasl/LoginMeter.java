package io.chronik.server.security.sasl;

/// Counts authentication attempts. Called on any thread; must be cheap and must not throw.
@FunctionalInterface
public interface LoginMeter {
    /// An attempt with `mechanism` on `listener` has succeeded or failed.
    void onLogin(String listener, String mechanism, boolean accepted);

    LoginMeter NONE = (_, _, _) -> {};
}
