package io.chronik.net.listener;

import io.chronik.net.ConnectionAdmission;
import io.chronik.net.ConnectionAuthenticator;
import io.chronik.net.tls.Encryption;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/// The security configuration of a listener. Immutable.
///
/// @param protocol the protocol of a new connection, until a TLS handshake shows otherwise
/// @param encryption whether connections use TLS
/// @param authenticator authenticates clients with SASL
/// @param admission limits the number and rate of connections
public record ListenerSecurity(
        SecurityProtocol protocol,
        Encryption encryption,
        ConnectionAuthenticator authenticator,
        ConnectionAdmission admission) {
    /// Plaintext, with anonymous clients.
    public static final ListenerSecurity NONE =
            new ListenerSecurity(SecurityProtocol.PLAINTEXT, Encryption.NONE, ConnectionAuthenticator.NONE);

    /// Security without connection limits.
    public ListenerSecurity(SecurityProtocol protocol, Encryption encryption, ConnectionAuthenticator authenticator) {
        this(protocol, encryption, authenticator, ConnectionAdmission.ANYBODY);
    }
}
