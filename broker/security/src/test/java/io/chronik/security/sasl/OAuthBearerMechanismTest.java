package io.chronik.security.sasl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.chronik.host.config.sasl.SaslConfig.Bearer;
import io.chronik.server.security.Corruption;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OAuthBearerMechanismTest {
    private static final Issuer ISSUER = Issuer.of("k", "ES256");
    private static final String CLAIMS = "{\"iss\":\"i\",\"aud\":\"a\",\"sub\":\"alice\",\"iat\":1000,\"exp\":2000}";
    private static final int MAX_BYTES = 131_072;

    private static final class Keys implements JwksCache.Source {
        @Override
        public byte[] read() throws IOException {
            return Issuer.set(ISSUER);
        }

        @Override
        public boolean hasChanged() {
            return false;
        }
    }

    private static SaslExchange begin() {
        return new OAuthBearerMechanism(tokens()).begin();
    }

    private static BearerTokens tokens() {
        Bearer rules = new Bearer(URI.create("file:///x"), Map.of(), "i", List.of("a"), "sub", "scope", 0, 1_000, 1, 1);
        JwksCache keys = new JwksCache(new Keys(), new JwksCache.Intervals(1_000, 1, 1), () -> 0);
        return new TestCredentials().bearerTokens(1_500_000, new JwtValidator(rules, keys));
    }

    private static byte[] message(String token) {
        return ("n,,\u0001auth=Bearer " + token + "\u0001\u0001").getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void aTokenAuthenticatesItsSubjectUntilItExpires() {
        assertThat(begin().next(message(ISSUER.token(CLAIMS))))
                .isInstanceOfSatisfying(SaslStep.Accepted.class, accepted -> {
                    assertThat(accepted.user().principal()).hasToString("User:alice");
                    assertThat(accepted.user().lifetimeMs(1_500_000, 0)).isEqualTo(500_000);
                });
    }

    @Test
    void anInvalidTokenGetsTheProtocolsErrorAtOnce() {
        assertThat(begin().next(message(ISSUER.token(CLAIMS.replace("\"a\"", "\"b\"")))))
                .isEqualTo(new SaslStep.Rejected(
                        "",
                        "token's audience does not match sasl.oauthbearer.expected.audience",
                        "{\"status\":\"invalid_token\"}"));
    }

    @Test
    void plainTakesATokenOfUpTo64KiBAsItsPassword() {
        TestCredentials credentials = new TestCredentials();
        try (AuthenticationThreads threads = new AuthenticationThreads()) {
            var plain = new PlainMechanism(
                    new PasswordVerifier(
                            Map.of(), credentials, new DecoyCredentials(credentials), threads, new byte[32]),
                    tokens());

            assertThat(plain.begin().next(plainMessage(48_500))).isInstanceOf(SaslStep.Accepted.class);
            assertThat(plain.begin().next(plainMessage(49_500)))
                    .isInstanceOfSatisfying(
                            SaslStep.Rejected.class,
                            rejected -> assertThat(rejected.cause()).contains("too long"));
        }
    }

    /// Base64 makes the padding a third longer.
    private static byte[] plainMessage(int padding) {
        String token = ISSUER.token(CLAIMS.replace("{", "{\"padding\":\"" + "x".repeat(padding) + "\","));
        return ("\0any\0" + token).getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void aDifferentAuthorizationIdIsRejected() {
        String message = new String(message(ISSUER.token(CLAIMS)), StandardCharsets.UTF_8).replace("n,,", "n,a=admin,");
        assertThat(begin().next(message.getBytes(StandardCharsets.UTF_8))).isInstanceOf(SaslStep.Rejected.class);
    }

    @Test
    void everyCorruptMessageGetsAResponse() {
        byte[] right = message(ISSUER.token(CLAIMS));
        for (long seed = 0; seed < Corruption.count(1_000); seed++) {
            byte[] corrupted = Corruption.of(right, new Random(seed));
            SaslStep step = begin().next(corrupted);
            if (step
                    instanceof
                    SaslStep.Accepted(AuthenticatedUser user, byte[] _)) // What is around the token may change.
            assertThat(user.principal().getName()).as("seed " + seed).isEqualTo("alice");
        }
    }

    /// Messages of the maximum size that repeat one element are rejected early.
    @ParameterizedTest
    @ValueSource(
            strings = {"a", " ", "=", "a=b", "a=b\u0001", "a=", ",", "=2C", ".", "\u0001", "auth=Bearer ", "eyJ.", "["})
    void longMessagesAreRejectedEarly(String part) {
        for (String begin :
                new String[] {"n,,\u0001", "n,a=", "n,,\u0001auth=Bearer ", "n,,\u0001auth=Bearer eyJ.", ""}) {
            byte[] message = (begin + part.repeat((MAX_BYTES - begin.length()) / part.length()))
                    .getBytes(StandardCharsets.UTF_8);
            SaslStep step = assertTimeoutPreemptively(Duration.ofSeconds(5), () -> begin().next(message));
            assertThat(step).isInstanceOf(SaslStep.Rejected.class);
        }
    }
}
