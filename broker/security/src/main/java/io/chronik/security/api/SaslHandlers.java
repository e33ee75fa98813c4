package io.chronik.security.api;

import io.chronik.api.request.ApiHandler;
import java.util.Map;
import org.apache.kafka.common.errors.IllegalSaslStateException;
import org.apache.kafka.common.protocol.ApiKeys;

/// Rejects SaslHandshake and SaslAuthenticate where authentication cannot start: on a listener without SASL, or on
/// a connection that is already authenticated. Otherwise the connection's authenticator handles them first.
public final class SaslHandlers {
    private SaslHandlers() {}

    public static Map<ApiKeys, ApiHandler> handlers() {
        ApiHandler reject = request -> {
            throw new IllegalSaslStateException(
                    "SASL is not enabled on this listener, or the connection is already authenticated");
        };
        return Map.of(ApiKeys.SASL_HANDSHAKE, reject, ApiKeys.SASL_AUTHENTICATE, reject);
    }
}
