package io.chronik.security;

import io.chronik.security.quota.ClientQuotas;
import io.chronik.security.quota.ConnectionQuotas;
import io.chronik.security.sasl.NodeAuthenticator;
import io.chronik.server.config.Listener;
import io.chronik.server.config.NodeSettings;
import io.chronik.server.config.sasl.SaslRules;
import io.chronik.server.net.Login;
import io.chronik.server.net.listener.ListenerSecurity;
import io.chronik.server.tls.NodeTls;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/// What stands before the requests of each listener for clients, as its protocol says.
public record ClientSecurity(
        NodeSettings settings, NodeAuthenticator logins, NodeTls tls, ClientQuotas limits, ConnectionQuotas rates) {
    public ListenerSecurity of(Listener listener) {
        SecurityProtocol protocol = SecurityProtocol.forName(listener.securityProtocol());
        Login login = switch (protocol) {
            case PLAINTEXT -> offered(listener);
            case SSL -> Login.NONE;
            case SASL_PLAINTEXT, SASL_SSL -> logins.of(tls.sasl().of(listener), true);
        };
        return new ListenerSecurity(protocol, tls.of(listener), limits.after(login), rates.of(listener.name()));
    }

    /// Where the cluster's settings bring TLS, a client without a certificate may log in. Until then there is nothing.
    private Login offered(Listener listener) {
        AtomicReference<@Nullable Login> made = new AtomicReference<>();
        return (connection, requests) -> {
            if (!tls.ofCluster().isOn()) return requests;
            Login login = made.get();
            if (login == null) {
                made.compareAndSet(null, logins.of(SaslRules.offered(settings, listener.name()), false));
                login = made.get();
            }
            return login == null ? requests : login.before(connection, requests);
        };
    }
}
