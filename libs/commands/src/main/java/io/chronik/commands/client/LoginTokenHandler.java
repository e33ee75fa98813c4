package io.chronik.commands.client;

import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;

/// Gives Kafka's OAUTHBEARER client the `password` of its JAAS entry. Kafka's own handlers take only JWTs.
public final class LoginTokenHandler implements AuthenticateCallbackHandler {
    /// The node decides when the login ends. This only says when the client asks again.
    private static final long LIFETIME_MS = 86_400_000;

    private String secret = "";

    /// Called by Kafka's client.
    public LoginTokenHandler() {}

    @Override
    public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
        secret = String.valueOf(entries.getFirst().getOptions().get("password"));
    }

    @Override
    public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
        long nowMs = System.currentTimeMillis();
        for (Callback callback : callbacks) {
            if (!(callback instanceof OAuthBearerTokenCallback wanted))
                throw new UnsupportedCallbackException(callback);
            wanted.token(new Token(secret, Set.of(), nowMs + LIFETIME_MS, "login", nowMs));
        }
    }

    @Override
    public void close() {}

    private record Token(String value, Set<String> scope, long lifetimeMs, String principalName, Long startTimeMs)
            implements OAuthBearerToken {
        @Override
        public String toString() {
            return principalName;
        }
    }
}
