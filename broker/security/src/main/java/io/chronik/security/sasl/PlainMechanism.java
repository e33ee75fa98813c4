package io.chronik.security.sasl;

import io.chronik.security.sasl.SaslMechanism.Callbacks;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;
import org.apache.kafka.common.security.plain.internals.PlainSaslServer;

/// PLAIN (RFC 4616). The client sends its user name and password in clear text, so use it only over TLS.
record PlainMechanism(PasswordVerifier passwords, BearerTokens tokens) implements SaslMechanism {
    private static final int MAX_TOKEN_BYTES = 64 << 10;

    @Override
    public String name() {
        return PlainSaslServer.PLAIN_MECHANISM;
    }

    @Override
    public boolean isPlausible(byte[] message) {
        return message.length <= (tokens.acceptsAccessTokens() ? MAX_TOKEN_BYTES : MAX_BYTES);
    }

    @Override
    public SaslExchange begin() {
        return new SaslExchange(this, new PlainCallbacks(), PlainSaslServer::new);
    }

    private final class PlainCallbacks extends Callbacks {
        @Override
        protected void handleOne(Callback callback) throws UnsupportedCallbackException {
            switch (callback) {
                case NameCallback name -> claimed = name.getDefaultName();
                case PlainAuthenticateCallback typed -> {
                    String password = new String(typed.password());
                    try {
                        user = tokens.orToken(passwords.check(claimed, password), password);
                        typed.authenticated(true);
                    } catch (InvalidTokenException rejected) {
                        cause = rejected.getMessage();
                    }
                }
                default -> throw new UnsupportedCallbackException(callback);
            }
        }
    }
}
