package io.chronik.commands.client;

import io.chronik.protocol.Failure;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A stored login, and a node that has confirmed that it belongs to the login's cluster.
record LoginConnection(StoredLogin login, LoginEndpoint endpoint) {
    /// Empty if none of `logins` is for the cluster at `addresses`.
    static Optional<LoginConnection> find(List<StoredLogin> logins, List<String> addresses) {
        Failure timeout = null;
        for (String address : addresses) {
            for (StoredLogin login : logins) {
                List<LoginEndpoint> candidates = login.endpoints().stream()
                        .filter(each -> each.mayBeAt(address))
                        .toList();
                try {
                    Optional<LoginEndpoint> found = ClusterProbe.identify(address, login.clusterId(), candidates);
                    if (found.isPresent()) return Optional.of(new LoginConnection(login, found.get()));
                } catch (SocketTimeoutException e) {
                    if (candidates.stream().anyMatch(each -> each.address().equals(address)))
                        timeout = new Failure("timeout: no response from " + address, e);
                }
            }
        }
        // To go on would make the user of a slow node anonymous.
        if (timeout != null) throw timeout;
        return Optional.empty();
    }

    /// The properties name only the confirmed address, because a client would send the secret to any other too.
    Map<String, String> properties() {
        login.requireUnexpired();
        Map<String, String> properties = login.javaProperties(endpoint);
        properties.put("bootstrap.servers", endpoint.address());
        if (endpoint.isBearer()) properties.put("sasl.login.callback.handler.class", LoginTokenHandler.class.getName());
        return properties;
    }
}
