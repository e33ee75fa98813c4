package io.chronik.security.sasl;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.jspecify.annotations.Nullable;

/// A SASL mechanism that a listener offers.
interface SaslMechanism {
    /// The SASL name, such as SCRAM-SHA-256.
    String name();

    /// Starts an authentication attempt.
    SaslExchange begin();

    /// Whether `message` is safe to pass to Kafka's parser, whose regular expressions can overflow the stack on
    /// long input.
    default boolean isPlausible(byte[] message) {
        return message.length <= MAX_BYTES;
    }

    /// User names and passwords have at most 255 bytes (RFC 4616). This limit leaves ample room for the other
    /// fields.
    int MAX_BYTES = 4_096;

    /// Handles the callbacks of Kafka's `SaslServer` during one attempt, and records their outcome. Used by one
    /// thread at a time.
    abstract class Callbacks implements AuthenticateCallbackHandler {
        /// The user name that the client claims, once it is known.
        protected String claimed = "";
        /// The reason for failure, if a callback knows it more precisely than Kafka's `SaslServer`.
        protected @Nullable String cause;
        /// Must be set before Kafka's `SaslServer` reports the exchange as complete.
        protected @Nullable AuthenticatedUser user;

        @Override
        public final void configure(Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> entries) {}

        @Override
        public final void close() {}

        @Override
        public final void handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
            try {
                for (Callback callback : callbacks) handleOne(callback);
            } catch (RuntimeException | Error failure) { // Kafka's SaslServer would swallow the cause.
                cause = SaslAuthenticator.onInternalError(failure);
                throw failure;
            }
        }

        protected abstract void handleOne(Callback callback) throws UnsupportedCallbackException;
    }

    /// Creates Kafka's `SaslServer` for a mechanism.
    @FunctionalInterface
    interface ServerFactory {
        SaslServer with(Callbacks callbacks) throws SaslException;
    }
}
