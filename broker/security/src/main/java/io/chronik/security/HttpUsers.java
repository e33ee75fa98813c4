package io.chronik.security;

import io.chronik.api.authorization.Caller;
import io.chronik.base.Principals;
import io.chronik.http.auth.UserDirectory;
import io.chronik.http.protocol.HttpError;
import io.chronik.metadata.ClusterImage;
import io.chronik.security.authorization.RequestAuthorizer;
import io.chronik.security.identity.LoginSecret;
import io.chronik.security.sasl.AuthenticatedUser;
import io.chronik.security.sasl.InvalidTokenException;
import io.chronik.security.sasl.LoginIssuer;
import io.chronik.security.sasl.NodeAuthenticator;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/// Lets HTTP and PostgreSQL clients authenticate with whatever a Kafka listener accepts through SASL.
record HttpUsers(
        NodeAuthenticator authenticator,
        RequestAuthorizer authorizer,
        Supplier<NodeLogins> logins,
        Supplier<ClusterImage> image,
        LongSupplier nowMs)
        implements UserDirectory {
    private static final long MIN_VALIDITY_MS = 30_000;

    @Override
    public boolean isAuthorizationEnabled() {
        return authorizer.isEnabled();
    }

    @Override
    public boolean hasUsers() {
        return !image.get().security().credentials().isEmpty();
    }

    @Override
    public boolean admitsAnonymous(InetAddress from) {
        return authorizer.admitsAnonymous(from);
    }

    @Override
    public UserDirectory.User authenticate(String name, String password) throws UserDirectory.Rejection {
        try {
            return userOf(authenticator.verify(name, password));
        } catch (InvalidTokenException invalid) {
            throw new UserDirectory.Rejection(String.valueOf(invalid.getMessage()));
        }
    }

    @Override
    public UserDirectory.User authenticateToken(String token) throws UserDirectory.Rejection {
        try {
            return userOf(authenticator.verifyToken(token));
        } catch (InvalidTokenException invalid) {
            throw new UserDirectory.Rejection(String.valueOf(invalid.getMessage()));
        }
    }

    /// A token that was accepted just before its expiry, or within the allowed clock skew, still gets a response.
    private UserDirectory.User userOf(AuthenticatedUser user) {
        long verifiedMs = nowMs.getAsLong();
        long endMs = Math.max(user.expiresMs(), verifiedMs + MIN_VALIDITY_MS);
        return new UserDirectory.User(
                user.principal(),
                () -> nowMs.getAsLong() < endMs && user.stillExists().getAsBoolean(),
                Math.max(1, user.expiresMs() - verifiedMs));
    }

    @Override
    public String logIn(String name, String password, InetAddress from) throws UserDirectory.Rejection {
        try {
            Optional<LoginIssuer.Issued> issued = logins.get().logIn(name, password, from);
            if (issued.isPresent()) return issued.get().secret();
            var _ = authenticator.verifyTokenAsPassword(password);
            return password;
        } catch (InvalidTokenException | ApiException rejected) {
            throw new UserDirectory.Rejection(String.valueOf(rejected.getMessage()));
        }
    }

    @Override
    public void logOut(String token, InetAddress from) {
        try {
            LoginSecret.parse(token).ifPresent(secret -> logins.get().logOut(secret, from));
        } catch (ApiException e) {
            throw new HttpError(503, "the login may still be valid: " + e.getMessage());
        }
    }

    @Override
    public void audit(String port, InetAddress from, String user, String mechanism, @Nullable String failure) {
        KafkaPrincipal principal = failure == null ? Principals.user(user) : KafkaPrincipal.ANONYMOUS;
        authorizer.auditAuthentication(Caller.ofHttp(principal, from).withApi(port), user, mechanism, failure);
    }
}
