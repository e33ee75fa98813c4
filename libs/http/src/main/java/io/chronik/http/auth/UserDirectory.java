package io.chronik.http.auth;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// The cluster's users, as HTTP authentication needs them. Thread-safe.
public interface UserDirectory {
    /// @param isValid true until the user is deleted or the password is changed
    record User(KafkaPrincipal principal, BooleanSupplier isValid) {}

    boolean isAuthorizationEnabled();

    /// Whether the cluster's metadata holds any credentials.
    boolean hasUsers();

    /// Empty for an unknown user or a wrong password. May block for some milliseconds.
    Optional<User> authenticate(String name, String password);

    /// Like [#authenticate], but also accepts the id and HMAC of a delegation token, and returns its owner.
    Optional<KafkaPrincipal> authenticateClient(String name, String password);

    /// The user that an OAuth bearer token names; empty unless a client listener would accept the token.
    Optional<KafkaPrincipal> authenticateBearer(String token);
}
