package io.chronik.security.sasl;

import io.chronik.security.sasl.SaslMechanism.Callbacks;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.errors.ApiException;
import org.jspecify.annotations.Nullable;

/// One authentication attempt with one mechanism, carried out by Kafka's `SaslServer` for that mechanism. Any
/// exception that a message causes there fails the attempt. Used by one thread at a time; a step can take several
/// milliseconds and can block.
final class SaslExchange {
    private static final int MAX_MESSAGES = 8;
    private static final byte[] EMPTY = {};
    /// Kafka's message for a wrong password.
    static final String WRONG_PROOF = "Invalid client credentials";
    static final String NOT_ASCII = "SCRAM supports only ASCII user names; use PLAIN over TLS for other names";
    /// Maps those of Kafka's error messages that do not quote client input to the reason that is logged.
    private static final Map<String, String> CAUSES = Map.of(
            WRONG_PROOF,
            "wrong password",
            NOT_ASCII,
            NOT_ASCII,
            "Invalid client nonce in the final client message.",
            "the nonce belongs to another exchange",
            "Authentication failed: Client requested an authorization id that is different from username",
            "the authorization id differs from the user name",
            "Authentication failed: username not specified",
            "no user name",
            "Authentication failed: password not specified",
            "no password");

    private final SaslMechanism mechanism;
    private final Callbacks callbacks;
    private final SaslServer server;
    private int messages;
    private boolean ended;

    SaslExchange(SaslMechanism mechanism, Callbacks callbacks, SaslMechanism.ServerFactory server) {
        this.mechanism = mechanism;
        this.callbacks = callbacks;
        try {
            this.server = server.with(callbacks);
        } catch (SaslException e) {
            throw new IllegalStateException("no server for " + mechanism.name(), e);
        }
    }

    /// Evaluates the client's next message. Once the exchange has ended, every further message is rejected.
    SaslStep next(byte[] message) {
        SaslStep step = ended ? rejected("the exchange has already ended") : evaluate(message);
        ended |= !(step instanceof SaslStep.Challenge);
        return step;
    }

    private SaslStep evaluate(byte[] message) {
        if (++messages > MAX_MESSAGES) return rejected("too many messages");
        if (!mechanism.isPlausible(message)) return rejected("malformed message: too long");
        byte[] response;
        try {
            response = server.evaluateResponse(message);
        } catch (SaslException | ApiException e) {
            return rejected(cause(e));
        } catch (RuntimeException | StackOverflowError malformed) {
            return rejected("malformed message");
        }
        if (callbacks.cause != null) return new SaslStep.Rejected(callbacks.claimed, callbacks.cause, text(response));
        if (!server.isComplete()) return new SaslStep.Challenge(response == null ? EMPTY : response);
        AuthenticatedUser user = callbacks.user;
        if (user == null) return rejected("the exchange completed without a user");
        return new SaslStep.Accepted(user, response == null ? EMPTY : response);
    }

    private SaslStep rejected(String cause) {
        return new SaslStep.Rejected(
                callbacks.claimed,
                cause,
                "Authentication failed: the credentials are not valid for " + mechanism.name());
    }

    private String cause(Exception failure) {
        if (callbacks.cause != null) return callbacks.cause;
        String message = String.valueOf(failure.getMessage());
        if (message.equals(WRONG_PROOF) && callbacks.user == null) return "unknown user";
        return CAUSES.getOrDefault(message, "malformed message");
    }

    /// The error challenge of OAUTHBEARER (RFC 7628). It is sent at once as the error message, without a further
    /// round trip.
    private static String text(byte @Nullable [] response) {
        return response == null ? "Authentication failed" : new String(response, StandardCharsets.UTF_8);
    }
}
