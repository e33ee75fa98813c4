package io.chronik.it.security;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.SaslExtensionsCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;

/// The callback handler that an application gives Kafka's client for OAUTHBEARER. It returns a new token on every
/// call.
public final class TokenCallbackHandler implements AuthenticateCallbackHandler {
    static volatile Supplier<String> next = () -> "";

    private record Shown(String value, Set<String> scope, long lifetimeMs, String principalName, Long startTimeMs)
            implements OAuthBearerToken {}

    @Override
    public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {}

    @Override
    public void handle(Callback[] callbacks) {
        long now = System.currentTimeMillis();
        for (Callback callback : callbacks) {
            if (callback instanceof OAuthBearerTokenCallback asked) {
                asked.token(new Shown(next.get(), Set.of(), now + 3_600_000, "whoever", now));
            } else if (!(callback instanceof SaslExtensionsCallback)) {
                throw new IllegalArgumentException("unexpected question: " + callback);
            }
        }
    }

    @Override
    public void close() {}
}
