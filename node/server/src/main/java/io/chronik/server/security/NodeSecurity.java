package io.chronik.server.security;

import io.chronik.server.api.RequestInterceptor;
import io.chronik.server.authorization.AdminChange;
import io.chronik.server.authorization.Caller;
import io.chronik.server.authorization.ClientPermissions;
import io.chronik.server.config.Listener;
import io.chronik.server.fetch.ReadAuthorizer;
import io.chronik.server.http.auth.MonitoringAuthorizer;
import io.chronik.server.http.auth.UserDirectory;
import io.chronik.server.net.ConnectionAuthenticator;
import io.chronik.server.net.listener.ListenerSecurity;
import io.chronik.server.net.tls.Encryption;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.server.authorizer.Authorizer;

/// Authentication, authorization and quotas, as the server needs them. The security feature provides the only
/// implementation. There is no permissive default: a node without this service does not start. Thread-safe.
public interface NodeSecurity {
    /// Authorizes and audits each client request before its handler runs.
    RequestInterceptor requestAuthorizer();

    /// Authorizes the topics of a fetch session, which the request itself need not name.
    ReadAuthorizer readAuthorizer();

    /// For Kafka's group coordinator, which hides the topics that match a member's regular expression but that the
    /// member may not describe.
    Authorizer topicAuthorizer();

    /// What the ACLs allow `caller`; everything while authorization is disabled.
    ClientPermissions permissionsOf(Caller caller);

    /// Writes a change to the audit log, and completes when the line is written.
    CompletableFuture<Void> audit(Caller caller, AdminChange change);

    /// Whether ACLs are enforced. This can change while the node runs.
    boolean isAuthorizationEnabled();

    /// The TLS, authentication and quotas of a client listener. Call it once for each listener.
    ListenerSecurity forListener(Listener listener);

    /// Applies client quotas to a connection on which a node impersonates a client.
    ConnectionAuthenticator impersonationQuotas();

    /// Decides who may read the metrics and the other monitoring routes of the HTTP port.
    MonitoringAuthorizer monitoringAuthorizer();

    /// The users who can log in over HTTP.
    UserDirectory httpUsers();

    /// For a port that runs SCRAM-SHA-256 itself, for the same users as [#httpUsers].
    ScramLogin scramLogin(String user);

    /// The TLS of a client listener, for a port that shares its keys.
    Encryption encryptionOf(Listener listener);
}
