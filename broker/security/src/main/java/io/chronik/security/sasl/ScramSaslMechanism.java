package io.chronik.security.sasl;

import io.chronik.metadata.security.Login;
import io.chronik.metadata.security.ScramKeys;
import io.chronik.security.identity.LoginSecret;
import io.chronik.security.sasl.CredentialStore.Token;
import io.chronik.security.sasl.SaslMechanism.Callbacks;
import java.security.NoSuchAlgorithmException;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslServer;
import org.apache.kafka.common.security.token.delegation.internals.DelegationTokenCredentialCallback;

/// SCRAM (RFC 5802) for users, logins and delegation tokens. A token's id is its user name, and its HMAC is its
/// password (KIP-48). An unknown user gets a [decoy][DecoyCredentials], and fails at the same step as a wrong
/// password.
record ScramSaslMechanism(
        ScramMechanism mechanism, CredentialStore credentials, DecoyCredentials decoys, AuthenticationThreads threads)
        implements SaslMechanism {
    private static final byte[] EMPTY = {};
    private static final ScramCredential NO_CREDENTIAL = new ScramCredential(EMPTY, EMPTY, EMPTY, 0);

    @Override
    public String name() {
        return mechanism.mechanismName();
    }

    @Override
    public SaslExchange begin() {
        ScramCallbacks user = new ScramCallbacks();
        return new SaslExchange(this, user, callbacks -> {
            try {
                SaslServer server = new ScramSaslServer(mechanism, Map.of(), callbacks);
                return new LenientScramServer(server, mechanism, () -> user.credential);
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("every JDK has " + mechanism.hashAlgorithm(), e);
            }
        });
    }

    private final class ScramCallbacks extends Callbacks {
        /// The credential that the client's proof is checked against.
        private ScramCredential credential = NO_CREDENTIAL;

        @Override
        protected void handleOne(Callback callback) throws UnsupportedCallbackException {
            switch (callback) {
                case NameCallback name -> claimed = name.getDefaultName();
                case DelegationTokenCredentialCallback typed -> handleToken(typed);
                case ScramCredentialCallback typed -> typed.scramCredential(credential = ofUser());
                default -> throw new UnsupportedCallbackException(callback);
            }
        }

        private ScramCredential ofUser() {
            String name = claimed;
            Optional<ScramCredential> known = credentials.ofUser(mechanism, name);
            if (known.isPresent()) {
                user = new AuthenticatedUser(
                        new KafkaPrincipal(KafkaPrincipal.USER_TYPE, name),
                        AuthenticatedUser.NEVER,
                        () -> credentials.ofUser(mechanism, name).isPresent());
                return known.get();
            }
            Optional<Login> login = LoginSecret.isId(name) ? credentials.login(name, true) : Optional.empty();
            Optional<ScramKeys> keys = login.map(found -> found.scram().get(MetadataCredentialStore.named(mechanism)));
            if (keys.isEmpty()) return decoys.of(mechanism, name);
            user = AuthenticatedUser.of(login.orElseThrow(), credentials);
            return MetadataCredentialStore.credential(keys.get());
        }

        /// Uses a fresh salt on each attempt, whether or not the token exists.
        private void handleToken(DelegationTokenCredentialCallback typed) {
            String id = claimed;
            Optional<Token> token = credentials.token(id);
            credential = threads.hash(() -> {
                ScramFormatter formatter = PasswordVerifier.formatter(mechanism);
                String password = token.map(Token::password).orElseGet(formatter::secureRandomString);
                return formatter.generateCredential(password, mechanism.minIterations());
            });
            typed.scramCredential(credential);
            typed.tokenOwner(token.map(found -> found.owner().getName()).orElse(""));
            token.ifPresent(found -> {
                typed.tokenExpiryTimestamp(found.expiresMs());
                user = AuthenticatedUser.of(id, found, credentials);
            });
        }
    }
}
