package io.chronik.server.security;

import io.chronik.api.authorization.ClientSecurity;
import io.chronik.host.config.Listener;
import io.chronik.http.auth.MonitoringAuthorizer;
import io.chronik.net.ConnectionAuthenticator;
import io.chronik.net.listener.ListenerSecurity;
import io.chronik.partitions.api.RequestInterceptor;
import io.chronik.partitions.fetch.ReadAuthorizer;
import org.apache.kafka.server.authorizer.Authorizer;

/// Authentication, authorization and quotas, as the server needs them. The security feature provides the only
/// implementation. There is no permissive default: a node without this service does not start. Thread-safe.
public interface NodeSecurity extends ClientSecurity {
    /// Authorizes and audits each client request before its handler runs.
    RequestInterceptor requestAuthorizer();

    /// Authorizes the topics of a fetch session, which the request itself need not name.
    ReadAuthorizer readAuthorizer();

    /// The authorizer for Kafka's group coordinator, which hides the topics that match a member's regular expression
    /// but that the member may not describe.
    Authorizer topicAuthorizer();

    /// The TLS, authentication and quotas of a client listener. Call it once for each listener.
    ListenerSecurity forListener(Listener listener);

    /// Applies client quotas to a connection on which a node impersonates a client.
    ConnectionAuthenticator impersonationQuotas();

    /// Decides who may read the metrics and the other monitoring routes of the HTTP port.
    MonitoringAuthorizer monitoringAuthorizer();
}
