package io.chronik.security.sasl;

/// Counts authentication attempts. Called on any thread; must be cheap and must not throw.
@FunctionalInterface
public interface AuthenticationMeter {
    /// An attempt with `mechanism` on `listener` has succeeded or failed.
    void onAuthentication(String listener, String mechanism, boolean accepted);

    AuthenticationMeter NONE = (_, _, _) -> {};
}
