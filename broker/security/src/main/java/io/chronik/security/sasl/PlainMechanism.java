package io.chronik.security.sasl;

import io.chronik.security.sasl.SaslMechanism.Callbacks;
import java.util.Optional;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;
import org.apache.kafka.common.security.plain.internals.PlainSaslServer;

/// PLAIN (RFC 4616). The client sends its user name and password in clear text, so use it only over TLS.
record PlainMechanism(PasswordVerifier passwords) implements SaslMechanism {
    @Override
    public String name() {
        return PlainSaslServer.PLAIN_MECHANISM;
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
                    Optional<AuthenticatedUser> known = passwords.check(claimed, new String(typed.password()));
                    known.ifPresent(found -> user = found);
                    typed.authenticated(known.isPresent());
                    if (known.isEmpty()) cause = "unknown user or wrong password";
                }
                default -> throw new UnsupportedCallbackException(callback);
            }
        }
    }
}
