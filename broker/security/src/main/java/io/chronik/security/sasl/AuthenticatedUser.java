package io.chronik.security.sasl;

import io.chronik.base.Principals;
import io.chronik.metadata.security.Login;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// The result of a successful authentication.
///
/// @param expiresMs the wall-clock time at which the credential expires; `NEVER` for passwords
/// @param stillExists false once the user or token has been deleted; thread-safe and cheap
public record AuthenticatedUser(KafkaPrincipal principal, long expiresMs, BooleanSupplier stillExists) {
    static final long NEVER = Long.MAX_VALUE;

    /// The session lifetime from `nowMs` that is reported to the client, where 0 means unlimited (KIP-368). A
    /// `maxMs` of 0 sets no limit.
    long lifetimeMs(long nowMs, long maxMs) {
        if (expiresMs == NEVER) return Math.max(0, maxMs);
        long left = Math.max(1, expiresMs - nowMs);
        return maxMs > 0 ? Math.min(left, maxMs) : left;
    }

    /// A login cannot create delegation tokens, which would outlive it.
    static AuthenticatedUser of(Login login, CredentialStore credentials) {
        return new AuthenticatedUser(
                Principals.ofToken(login.user()),
                login.expiresMs(),
                () -> credentials.login(login.id(), false).isPresent());
    }

    static AuthenticatedUser of(String id, CredentialStore.Token token, CredentialStore credentials) {
        return new AuthenticatedUser(
                Principals.ofToken(Principals.withGroups(token.owner(), token.groups())),
                token.expiresMs(),
                () -> credentials.token(id).isPresent());
    }

    AuthenticatedUser onlyWhile(BooleanSupplier condition) {
        return new AuthenticatedUser(
                principal, expiresMs, () -> stillExists.getAsBoolean() && condition.getAsBoolean());
    }
}
