package io.chronik.security.sasl;

import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.scram.ScramExtensionsCallback;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;

/// Drives a [SaslExchange] with Kafka's SCRAM client.
final class ScramClient {
    private ScramClient() {}

    static ScramSaslClient client(ScramMechanism mechanism, String user, String password, boolean token) {
        try {
            return new ScramSaslClient(mechanism, questions -> {
                for (Callback question : questions) {
                    if (question instanceof NameCallback name) name.setName(user);
                    if (question instanceof PasswordCallback secret) secret.setPassword(password.toCharArray());
                    if (question instanceof ScramExtensionsCallback extensions && token)
                        extensions.extensions(Map.of("tokenauth", "true"));
                }
            });
        } catch (java.security.NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    /// The last step of the server.
    static SaslStep run(SaslExchange exchange, ScramSaslClient client) throws SaslException {
        SaslStep step = exchange.next(client.evaluateChallenge(new byte[0]));
        while (step instanceof SaslStep.Challenge(byte[] message))
            step = exchange.next(client.evaluateChallenge(message));
        return step;
    }
}
