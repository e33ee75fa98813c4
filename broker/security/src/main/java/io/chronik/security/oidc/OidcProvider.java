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
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/// Verifies the provider's tokens with its published keys. Thread-safe; blocks while it fetches them.
public final class OidcProvider implements IdentityProvider {
    private static final JwksCache.Intervals KEY_INTERVALS = new JwksCache.Intervals(600_000, 1_000, 5_000);

    private final OidcConfig config;
    private final List<Bearer> fallbacks;
    private final TokenRules rules;
    private final ProviderClient client;
    private final JwksCache keys;
    private final LoginFlows flows;
    private volatile String keysProblem = "";

    /// @param fallbacks the `sasl.oauthbearer.*` settings of the listeners, whose tokens keep their names
    /// @param timeout for each request to the provider
    public OidcProvider(
            OidcConfig config,
            List<Bearer> fallbacks,
            Predicate<String> isLocalUser,
            BooleanSupplier deniesGroups,
            Duration timeout) {
        this.config = config;
        this.fallbacks = List.copyOf(fallbacks);
        this.rules = new TokenRules(config, isLocalUser, deniesGroups);
        this.client = new ProviderClient(config, timeout);
        this.keys = new JwksCache(new PublishedKeys(), KEY_INTERVALS, () -> System.nanoTime() / 1_000_000);
        this.flows = new LoginFlows(rules, client, this::signedClaims);
    }

    public LoginFlows flows() {
        return flows;
    }

    @Override
    public String userPrefix() {
        return config.userPrefix();
    }

    @Override
    public Optional<Access> verify(String token, boolean hasFallback, long nowMs) throws InvalidTokenException {
        Claims unverified = new Claims(JwtValidator.unverifiedClaims(token));
        if (hasFallback && isForFallback(unverified)) return Optional.empty();
        rules.checkIssuer(unverified.text("iss"));
        Claims claims = signedClaims(token);
        rules.checkAccessToken(claims, nowMs);
        return Optional.of(new Access(rules.bearer(claims), claims.timeMs("iat"), claims.timeMs("exp")));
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
            throw new InvalidTokenException(bad.getMessage() + keysProblem);
        }
    }

    private final class PublishedKeys implements JwksCache.Source {
        @Override
        public byte[] read() throws IOException {
            try {
                byte[] read = client.keys();
                keysProblem = "";
                return read;
            } catch (IOException e) {
                keysProblem = "; " + e.getMessage();
                throw e;
            }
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
