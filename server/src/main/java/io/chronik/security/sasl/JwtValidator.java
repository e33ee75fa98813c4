package io.chronik.security.sasl;

import io.chronik.security.sasl.Jwt.Malformed;
import io.chronik.server.config.sasl.SaslConfig.Bearer;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import tools.jackson.databind.JsonNode;

/// Decides which tokens of the issuer count (RFC 9068, as far as Kafka has it): signed by one of its keys, made for us,
/// and valid now. Any thread; may wait for the issuer's keys.
final class JwtValidator {
    /// One that counts.
    record Valid(String value, Set<String> scope, long lifetimeMs, String principalName, Long startTimeMs)
            implements OAuthBearerToken {
        @Override
        public String toString() {
            return "a token of " + principalName;
        }
    }

    private final Bearer rules;
    private final JwksCache keys;

    JwtValidator(Bearer rules, JwksCache keys) {
        this.rules = rules;
        this.keys = keys;
    }

    /// @throws Malformed with the reason, when it does not count
    Valid check(String token, long nowMs) throws Malformed {
        Jwt parsed = Jwt.parse(token);
        checkSignature(parsed);
        JsonNode claims = parsed.claims();
        if (rules.issuer() != null && !rules.issuer().equals(Jwt.text(claims, "iss")))
            throw new Malformed("token of another issuer");
        if (!rules.audience().isEmpty() && Collections.disjoint(rules.audience(), texts(claims.path("aud"))))
            throw new Malformed("token for another audience");
        long expiresMs = timeMs(claims, "exp");
        long issuedMs = timeMs(claims, "iat");
        if (nowMs - rules.clockSkewMs() >= expiresMs) throw new Malformed("token has expired");
        long fromMs = claims.has("nbf") ? Math.max(issuedMs, timeMs(claims, "nbf")) : issuedMs;
        if (nowMs + rules.clockSkewMs() < fromMs) throw new Malformed("token is not valid yet");
        String user = Jwt.text(claims, rules.subjectClaim());
        if (user.isBlank()) throw new Malformed("token names no user");
        Set<String> scope = new LinkedHashSet<>();
        for (String some : texts(claims.path(rules.scopeClaim())))
            for (String one : some.split(" ", -1)) if (!one.isBlank()) scope.add(one);
        return new Valid(token, Collections.unmodifiableSet(scope), expiresMs, user, issuedMs);
    }

    private void checkSignature(Jwt token) throws Malformed {
        String algorithm = Jwt.text(token.header(), "alg");
        if (!VerificationKey.isAllowed(algorithm)) throw new Malformed("token without a signature by a private key");
        if (token.header().has("crit")) throw new Malformed("token with extensions that are not known here");
        String keyId = Jwt.text(token.header(), "kid");
        List<VerificationKey> fitting = keys.of(algorithm, keyId);
        if (fitting.isEmpty()) throw new Malformed("token signed by an unknown key");
        if (fitting.stream().anyMatch(key -> key.signed(token, algorithm))) return;
        // Without key ids, a wrong signature is the only sign that the issuer has a new key.
        boolean identified =
                !keyId.isEmpty() && fitting.stream().anyMatch(key -> key.id().equals(keyId));
        if (identified || keys.newest(algorithm, keyId).stream().noneMatch(key -> key.signed(token, algorithm)))
            throw new Malformed("token with a wrong signature");
    }

    /// One text, or a list of them.
    private static List<String> texts(JsonNode value) {
        if (value.isString()) return List.of(value.stringValue());
        return value.valueStream()
                .filter(JsonNode::isString)
                .map(JsonNode::stringValue)
                .toList();
    }

    /// Seconds since 1970, perhaps with a fraction.
    private static long timeMs(JsonNode claims, String name) throws Malformed {
        JsonNode seconds = claims.path(name);
        double value = seconds.isNumber() ? seconds.doubleValue() : Double.NaN;
        if (!(value >= 0 && value < 1e12)) throw new Malformed("token without a time that it needs: " + name);
        return (long) (value * 1_000);
    }
}
