package io.chronik.server.net.listener;

import io.chronik.server.net.ConnectionAdmission;
import io.chronik.server.net.ConnectionAuthenticator;
import io.chronik.server.net.tls.Encryption;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/// What a listener puts before the requests of its connections. Immutable; any thread.
///
/// @param protocol what a connection speaks until it is known better
/// @param encryption whether TLS comes first
/// @param login who a client is, when its certificate does not say so
/// @param admission who may connect
public record ListenerSecurity(
        SecurityProtocol protocol,
        Encryption encryption,
        ConnectionAuthenticator authenticator,
        ConnectionAdmission admission) {
    /// Nothing: everybody is anonymous, and every byte is taken as it comes.
    public static final ListenerSecurity NONE =
            new ListenerSecurity(SecurityProtocol.PLAINTEXT, Encryption.NONE, ConnectionAuthenticator.NONE);

    /// Anybody may connect.
    public ListenerSecurity(SecurityProtocol protocol, Encryption encryption, ConnectionAuthenticator login) {
        this(protocol, encryption, login, ConnectionAdmission.ANYBODY);
    }
}
