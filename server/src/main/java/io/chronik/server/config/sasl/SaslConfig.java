package io.chronik.server.config.sasl;

import java.net.URI;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// How the clients of one listener log in: Kafka's `sasl.*` settings, those of the listener first. Made by
/// [SaslConfigParser].
///
/// @param mechanisms that clients may choose from, in the order they are told
/// @param maxSessionMs by mechanism: how long a login counts (`connections.max.reauth.ms`); absent: for ever
/// @param plainUsers names and passwords that the JAAS configuration has for PLAIN
/// @param maxMessageBytes longest frame before a client has logged in (`sasl.server.max.receive.size`)
/// @param failureDelayMs how late failed logins are answered (`connection.failed.authentication.delay.ms`)
/// @param bearer null unless OAUTHBEARER is one of the mechanisms
public record SaslConfig(
        List<String> mechanisms,
        Map<String, Long> maxSessionMs,
        Map<String, String> plainUsers,
        int maxMessageBytes,
        long failureDelayMs,
        @Nullable Bearer bearer) {
    public SaslConfig {
        mechanisms = List.copyOf(mechanisms);
        maxSessionMs = Map.copyOf(maxSessionMs);
        plainUsers = Map.copyOf(plainUsers);
    }

    /// Which tokens OAUTHBEARER takes. `issuer` null and `audience` empty: the operator has said that any will do.
    ///
    /// @param keys where the issuer's public keys are, a JSON Web Key Set: a file, or an address
    /// @param keysTls the JAAS module's `ssl.*` options for an `https://` address; they may have passwords
    public record Bearer(
            URI keys,
            Map<String, String> keysTls,
            @Nullable String issuer,
            List<String> audience,
            String subjectClaim,
            String scopeClaim,
            long clockSkewMs,
            long refreshMs,
            long retryMs,
            long maxRetryMs) {
        public Bearer {
            keysTls = Map.copyOf(keysTls);
            audience = List.copyOf(audience);
        }

        @Override
        public String toString() {
            return "tokens signed by " + keys;
        }
    }

    /// Names no password.
    @Override
    public String toString() {
        return "SASL " + mechanisms;
    }
}
