package io.chronik.host.config.sasl;

import java.net.URI;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// How clients authenticate on one listener: Kafka's `sasl.*` settings, with the listener's overrides applied.
///
/// @param mechanisms the enabled mechanisms, in the order in which they are advertised
/// @param maxSessionMs the session lifetime by mechanism (`connections.max.reauth.ms`); absent means no limit
/// @param plainUsers the user names and passwords for PLAIN from the JAAS configuration
/// @param maxMessageBytes the largest frame before authentication (`sasl.server.max.receive.size`)
/// @param failureDelayMs how long the response to a failed authentication is delayed
///     (`connection.failed.authentication.delay.ms`)
/// @param bearer null unless OAUTHBEARER is enabled with a key set of its own, which single sign-on does not need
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

    /// Which tokens OAUTHBEARER accepts. A null `issuer` or an empty `audience` means that the operator has
    /// disabled that check.
    ///
    /// @param keys the file or URL of the issuer's JSON Web Key Set
    /// @param keysTls the JAAS module's `ssl.*` options for an `https://` URL; they may contain passwords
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

    /// Omits the passwords.
    @Override
    public String toString() {
        return "SASL " + mechanisms;
    }
}
