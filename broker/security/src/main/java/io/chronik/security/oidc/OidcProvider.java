package io.chronik.security.oidc;

import io.chronik.host.config.sasl.OidcConfig;
import io.chronik.host.config.sasl.SaslConfig.Bearer;
import io.chronik.security.sasl.IdentityProvider;
import io.chronik.security.sasl.InvalidTokenException;
import io.chronik.security.sasl.JwksCache;
import io.chronik.security.sasl.JwtValidator;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Verifies the provider's tokens with its published keys. Thread-safe; blocks while it fetches them.
public final class OidcProvider implements IdentityProvider {
    /// @param claims their names
    public record TokenContents(boolean isService, List<String> claims) {}

    private static final JwksCache.Intervals KEY_INTERVALS = new JwksCache.Intervals(600_000, 1_000, 5_000);

    private final OidcConfig config;
    private final List<Bearer> fallbacks;
    private final TokenRules rules;
    private final ProviderClient client;
    private final JwksCache keys;
    private final LoginFlows flows;

    /// @param fallbacks the `sasl.oauthbearer.*` settings of the listeners, whose tokens keep their names
    /// @param timeout for each request to the provider
    public OidcProvider(
            OidcConfig config,
            List<Bearer> fallbacks,
            Predicate<String> isLocalUser,
            Supplier<MissingGroups> missingGroups,
            Duration timeout) {
        this.config = config;
        this.fallbacks = List.copyOf(fallbacks);
        this.rules = new TokenRules(config, isLocalUser, missingGroups);
        this.client = new ProviderClient(config, timeout);
        this.keys = new JwksCache(new PublishedKeys(), KEY_INTERVALS, () -> System.nanoTime() / 1_000_000);
        this.flows = new LoginFlows(rules, client, this::signedClaims);
    }

    public OidcConfig config() {
        return config;
    }

    /// What a token says, unverified. Empty if it is not a JWT.
    public Optional<TokenContents> contentsOf(String token) {
        try {
            Claims claims = new Claims(JwtValidator.unverifiedClaims(token));
            return Optional.of(new TokenContents(ServiceMarks.isService(claims, config), claims.names()));
        } catch (InvalidTokenException _) {
            return Optional.empty();
        }
    }

    public LoginFlows flows() {
        return flows;
    }

    /// The findings for the node's health. It also loads the keys in the background when they are due, so that an
    /// outage and its end are noticed without a client. Never blocks.
    public List<String> findings() {
        keys.refreshInBackground();
        String effect = keys.isEmpty() ? "access tokens and new logins are rejected" : "new logins may fail";
        return keys.failure().stream()
                .map(reason -> "the keys of the identity provider cannot be loaded, so " + effect + ": " + reason
                        + "; check the provider and " + OidcConfig.ISSUER)
                .toList();
    }

    @Override
    public String userPrefix() {
        return config.userPrefix();
    }

    @Override
    public Optional<Access> verify(String token, boolean hasFallback, long nowMs) throws InvalidTokenException {
        Claims unverified = new Claims(JwtValidator.unverifiedClaims(token));
        if (hasFallback && isForFallback(unverified)) return Optional.empty();
        rules.checkIssuer(unverified);
        Claims claims = signedClaims(token);
        rules.checkAccessToken(claims, nowMs);
        return Optional.of(new Access(
                rules.bearer(claims, client.hasPairwiseSubjects()),
                claims.timeMs("iat") - config.clockSkewMs(),
                claims.timeMs("exp")));
    }

    private boolean isForFallback(Claims token) {
        return !token.text("iss").equals(config.issuer())
                || fallbacks.stream()
                        .filter(each -> each.issuer() == null || config.issuer().equals(each.issuer()))
                        .anyMatch(each -> each.audience().isEmpty()
                                || !Collections.disjoint(each.audience(), token.texts("aud")));
    }

    private Claims signedClaims(String token) throws InvalidTokenException {
        try {
            return new Claims(JwtValidator.signedClaims(token, keys));
        } catch (InvalidTokenException bad) {
            throw new InvalidTokenException(bad.getMessage()
                    + keys.failure().map(reason -> "; " + reason).orElse(""));
        }
    }

    private final class PublishedKeys implements JwksCache.Source {
        @Override
        public byte[] read() throws IOException {
            return client.keys();
        }

        @Override
        public boolean hasChanged() {
            return false;
        }

        @Override
        public String toString() {
            return config.issuer();
        }
    }
}
