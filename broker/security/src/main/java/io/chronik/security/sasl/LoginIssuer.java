package io.chronik.security.sasl;

import java.net.InetAddress;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// Exchanges what the identity provider has said about a user for a login of the cluster. Thread-safe; blocks.
public interface LoginIssuer {
    /// @param secret a Bearer or OAUTHBEARER token; the password of `id` for SCRAM; and the password of any name for
    ///     PLAIN and Basic
    record Issued(String id, String secret, KafkaPrincipal principal, long expiresMs) {
        @Override
        public String toString() {
            return id;
        }
    }

    /// Issues a login, and writes the audit log.
    ///
    /// @throws ApiException if the user is revoked, or the metadata version is too old
    Issued logIn(KafkaPrincipal user, InetAddress from);

    /// Writes a failed attempt to the audit log. `user` is empty if it is unknown.
    void onFailure(String user, InetAddress from, String reason);
}
