package io.chronik.security.sasl;

import io.chronik.security.sasl.JwtValidator.ValidToken;
import io.chronik.security.sasl.SaslMechanism.Callbacks;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerExtensionsValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslServer;

/// OAUTHBEARER (RFC 7628): the client presents a token, and the token names the principal.
record OAuthBearerMechanism(BearerTokens tokens) implements SaslMechanism {
    private static final byte SEPARATOR = 1;
    private static final int MAX_SEPARATORS = 64;

    @Override
    public String name() {
        return OAuthBearerLoginModule.OAUTHBEARER_MECHANISM;
    }

    /// A token can be long, but the message around it has few fields.
    @Override
    public boolean isPlausible(byte[] message) {
        int separators = 0;
        for (byte one : message) if (one == SEPARATOR) separators++;
        return separators <= MAX_SEPARATORS;
    }

    @Override
    public SaslExchange begin() {
        return new SaslExchange(this, new TokenCallbacks(), OAuthBearerSaslServer::new);
    }

    private final class TokenCallbacks extends Callbacks {
        @Override
        protected void handleOne(Callback callback) throws UnsupportedCallbackException {
            switch (callback) {
                case OAuthBearerValidatorCallback typed -> {
                    try {
                        AuthenticatedUser verified = tokens.verify(typed.tokenValue());
                        user = verified;
                        claimed = verified.principal().getName();
                        typed.token(new ValidToken(typed.tokenValue(), Set.of(), verified.expiresMs(), claimed, 0L));
                    } catch (InvalidTokenException bad) {
                        cause = bad.getMessage();
                        typed.error("invalid_token", null, null);
                    }
                }
                case OAuthBearerExtensionsValidatorCallback _ -> {} // SASL extensions are ignored.
                default -> throw new UnsupportedCallbackException(callback);
            }
        }
    }
}
