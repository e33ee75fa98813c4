package io.chronik.security.sasl;

import io.chronik.metadata.security.Login;
import io.chronik.metadata.security.Revocation;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/// The cluster's current SCRAM credentials, delegation tokens and logins. Thread-safe.
public interface CredentialStore {
    Optional<ScramCredential> ofUser(ScramMechanism mechanism, String user);

    /// The delegation token with this id, unless it has expired or was revoked.
    Optional<Token> token(String id);

    /// The login with this id, unless it has expired or was revoked. Blocks if `catchesUp` and it is not known yet.
    Optional<Login> login(String id, boolean catchesUp);

    Revocation revocation(String user);

    /// Present while some node may run a release that does not enforce groups.
    Optional<String> whyNoProviderUsers();

    /// The most common iteration count among all users. Decoy credentials use it too.
    int usualIterations(ScramMechanism mechanism);

    /// A secret that is the same on all nodes and unknown to unauthenticated clients.
    byte[] secret();

    /// @param password the token's HMAC in Base64, which the client uses as its SCRAM password
    /// @param expiresMs wall-clock time
    record Token(KafkaPrincipal owner, List<String> groups, String password, long expiresMs) {
        @Override
        public String toString() {
            return "a token of " + owner;
        }
    }
}
