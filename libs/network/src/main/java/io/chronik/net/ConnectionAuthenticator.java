package io.chronik.net;

import org.apache.kafka.common.protocol.ApiKeys;

/// Authenticates a connection by intercepting its SASL requests, which precede all other requests or, for
/// re-authentication, come between them.
@FunctionalInterface
public interface ConnectionAuthenticator {
    /// No authentication.
    ConnectionAuthenticator NONE = (_, requests) -> requests;

    /// Whether clients send this API before they have authenticated.
    static boolean precedesAuthentication(ApiKeys api) {
        return api == ApiKeys.API_VERSIONS || api == ApiKeys.SASL_HANDSHAKE || api == ApiKeys.SASL_AUTHENTICATE;
    }

    /// Returns the handler for one new connection, which passes requests on to `requests` once they are allowed.
    /// Called on the connection's event loop when it opens. Whether the connection uses TLS, and with which
    /// certificate, is known only at its first request.
    RequestHandler wrap(ConnectionControl connection, RequestHandler requests);
}
