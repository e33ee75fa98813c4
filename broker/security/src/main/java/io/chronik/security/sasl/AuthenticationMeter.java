package io.chronik.security.sasl;

import io.chronik.net.ClientConnection;
import org.jspecify.annotations.Nullable;

/// Counts and audits authentication attempts. Called on any thread; must be cheap and must not throw.
@FunctionalInterface
public interface AuthenticationMeter {
    /// `failure` is null if the attempt has succeeded. Otherwise `user` is untrusted input.
    void onAuthentication(ClientConnection client, String user, String mechanism, @Nullable String failure);

    AuthenticationMeter NONE = (_, _, _, _) -> {};
}
