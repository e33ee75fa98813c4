package io.chronik.security.sasl;

import io.chronik.security.sasl.CredentialStore.Token;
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

/// SCRAM (RFC 5802) for users and for delegation tokens. A token's id is its user name, and its HMAC is its
/// password (KIP-48). An unknown user gets a [decoy][DecoyCredentials], and fails at the same step as a wrong
/// password.
final class ScramSaslMechanism implements SaslMechanism {
    private static final byte[] NOTHING = {};
    private static final ScramCredential NOBODY = new ScramCredential(NOTHING, NOTHING, NOTHING, 0);

    private final ScramMechanism mechanism;
    private final CredentialStore credentials;
    private final DecoyCredentials decoys;
    private final AuthenticationThreads threads;

    ScramSaslMechanism(
            ScramMechanism mechanism,
            CredentialStore credentials,
            DecoyCredentials decoys,
            AuthenticationThreads threads) {
        this.mechanism = mechanism;
        this.credentials = credentials;
        this.decoys = decoys;
        this.threads = threads;
    }

    @Override
    public String name() {
        return mechanism.mechanismName();
    }

    @Override
    public SaslExchange begin() {
        OfUser user = new OfUser();
        return new SaslExchange(this, user, answers -> {
            try {
                SaslServer server = new ScramSaslServer(mechanism, Map.of(), answers);
                return new LenientScramServer(server, mechanism, () -> user.credential);
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("every JDK has " + mechanism.hashAlgorithm(), e);
            }
        });
    }

    private final class OfUser extends Callbacks {
        /// The credential that the client's proof is checked against.
        private ScramCredential credential = NOBODY;

        @Override
        protected void answer(Callback question) throws UnsupportedCallbackException {
            switch (question) {
                case NameCallback name -> claimed = name.getDefaultName();
                case DelegationTokenCredentialCallback asked -> answerToken(asked);
                case ScramCredentialCallback asked -> asked.scramCredential(credential = ofUser());
                default -> throw new UnsupportedCallbackException(question);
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
            return decoys.of(mechanism, name);
        }

        /// Uses a fresh salt on each attempt, whether or not the token exists.
        private void answerToken(DelegationTokenCredentialCallback asked) {
            String id = claimed;
            Optional<Token> token = credentials.token(id);
            credential = threads.hash(() -> {
                ScramFormatter formatter = PasswordVerifier.formatter(mechanism);
                String password = token.map(Token::password).orElseGet(formatter::secureRandomString);
                return formatter.generateCredential(password, mechanism.minIterations());
            });
            asked.scramCredential(credential);
            asked.tokenOwner(token.map(found -> found.owner().getName()).orElse(""));
            token.ifPresent(found -> {
                asked.tokenExpiryTimestamp(found.expiresMs());
                KafkaPrincipal owner = found.owner();
                user = new AuthenticatedUser(
                        new KafkaPrincipal(owner.getPrincipalType(), owner.getName(), true),
                        found.expiresMs(),
                        () -> credentials.token(id).isPresent());
            });
        }
    }
}
