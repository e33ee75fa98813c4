package io.chronik.api.authorization;

import io.chronik.host.config.Listener;
import io.chronik.http.auth.UserDirectory;
import io.chronik.net.tls.Encryption;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// Authenticates, authorizes and audits the clients of a service. Thread-safe.
public interface ClientSecurity {
    /// What the ACLs allow `caller`; everything while authorization is disabled.
    ClientPermissions permissionsOf(Caller caller);

    /// Writes a change to the audit log, and completes when the line is written.
    CompletableFuture<Void> audit(Caller caller, AdminChange change);

    /// Whether ACLs are enforced. This can change while the node runs.
    boolean isAuthorizationEnabled();

    /// The users who can log in over HTTP.
    UserDirectory httpUsers();

    /// A login for a port that runs SCRAM-SHA-256 itself, for the same users as [#httpUsers].
    ScramLogin scramLogin(String user);

    /// Whether a client certificate is revoked whose validity starts at `notBeforeMs`.
    boolean isCertificateRevoked(KafkaPrincipal certified, long notBeforeMs);

    /// The TLS of a client listener, for a port that shares its keys.
    Encryption encryptionOf(Listener listener);
}
