package io.chronik.server.net;

import org.apache.kafka.common.protocol.ApiKeys;

/// Finds out who a client is, by requests that come before all others or between them.
@FunctionalInterface
public interface ConnectionAuthenticator {
    /// Nobody logs in.
    ConnectionAuthenticator NONE = (_, requests) -> requests;

    /// Whether clients send it before they have logged in.
    static boolean precedesAuthentication(ApiKeys api) {
        return api == ApiKeys.API_VERSIONS || api == ApiKeys.SASL_HANDSHAKE || api == ApiKeys.SASL_AUTHENTICATE;
    }

    /// What takes the requests of one new connection in place of `requests`, to which it hands those that may pass.
    /// Called when the connection opens: whether it is encrypted, and by whose certificate, is known only with its
    /// first request. On the connection's event loop.
    RequestHandler wrap(ConnectionControl connection, RequestHandler requests);
}
