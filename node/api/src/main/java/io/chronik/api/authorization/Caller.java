package io.chronik.api.authorization;

import io.chronik.net.ClientConnection;
import io.chronik.net.ClientRequest;
import java.net.InetAddress;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/// The sender of a request that a feature authorizes itself, because it is not one of Kafka's APIs.
///
/// @param api names the operation in the audit log
public record Caller(
        KafkaPrincipal principal, InetAddress address, SecurityProtocol protocol, String clientId, String api) {

    public static Caller of(ClientRequest request) {
        ClientConnection connection = request.connection();
        return new Caller(
                connection.principal(),
                connection.peer(),
                connection.protocol(),
                String.valueOf(request.header().clientId()),
                request.header().apiKey().name);
    }

    /// The caller for what happens on a connection outside of a request. The listener's name stands for the API.
    public static Caller ofConnection(ClientConnection connection) {
        return new Caller(connection.principal(), connection.peer(), connection.protocol(), "", connection.listener());
    }

    public static Caller ofHttp(KafkaPrincipal principal, InetAddress address) {
        SecurityProtocol protocol =
                principal.equals(KafkaPrincipal.ANONYMOUS) ? SecurityProtocol.PLAINTEXT : SecurityProtocol.SASL_SSL;
        return new Caller(principal, address, protocol, "", "HTTP");
    }

    public Caller withApi(String name) {
        return new Caller(principal, address, protocol, clientId, name);
    }
}
