package io.chronik.http.auth;

import java.net.InetAddress;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/// The cluster's users, as the HTTP and PostgreSQL ports need them. Thread-safe; may block.
public interface UserDirectory {
    /// @param isValid true until the credential expires, is changed or is revoked
    /// @param leftMs the time from its verification until it expires
    record User(KafkaPrincipal principal, BooleanSupplier isValid, long leftMs) {
        public static final User ANONYMOUS = new User(KafkaPrincipal.ANONYMOUS, () -> true);

        public User(KafkaPrincipal principal, BooleanSupplier isValid) {
            this(principal, isValid, Long.MAX_VALUE);
        }
    }

    /// A credential is not accepted. The message is for the client.
    final class Rejection extends Exception {
        private static final long serialVersionUID = 1L;

        public Rejection(String reason) {
            super(reason, null, false, false);
        }

        public String reason() {
            return String.valueOf(getMessage());
        }
    }

    String WRONG_PASSWORD = "unknown user or wrong password";

    boolean isAuthorizationEnabled();

    /// Whether the cluster's metadata holds any credentials.
    boolean hasUsers();

    /// False if security is required, and no ACL could allow such a client anything.
    boolean admitsAnonymous(InetAddress from);

    /// Accepts a user's password, the id and HMAC of a delegation token, and under any name what
    /// [#authenticateToken] accepts.
    User authenticate(String name, String password) throws Rejection;

    /// Accepts the secret of a login, and an OAuth access token.
    User authenticateToken(String token) throws Rejection;

    /// Exchanges a password for the secret of a new login. A token is returned as it is, so it cannot be prolonged.
    String logIn(String name, String password, InetAddress from) throws Rejection;

    /// Ends the login on all nodes. Does nothing for another token.
    void logOut(String token, InetAddress from);

    /// Writes an attempt on `port` to the audit log. `failure` is null if it has succeeded.
    void audit(String port, InetAddress from, String user, String mechanism, @Nullable String failure);
}
