package io.chronik.security.sasl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.host.config.sasl.SaslConfig.Bearer;
import io.chronik.security.sasl.JwtValidator.ValidToken;
import io.chronik.server.security.Corruption;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class JwtValidatorTest {
    private static final Issuer ISSUER = Issuer.of("k1", "RS256");
    private static final long NOW_MS = 1_000_000_000L;
    private static final String CLAIMS =
            "{\"iss\":\"https://issuer\",\"aud\":[\"other\",\"chronik\"],\"sub\":\"alice\",\"iat\":1000000,\"exp\":1000600,"
                    + "\"scope\":\"read write\"}";

    /// Keys that a test changes, and the time that it moves.
    private static final class Keys implements JwksCache.Source {
        private byte[] set;
        private boolean broken;
        private int reads;
        private long nowMs;

        Keys(Issuer... issuers) {
            set = Issuer.set(issuers);
        }

        @Override
        public byte[] read() throws IOException {
            reads++;
            if (broken) throw new IOException("not there");
            return set;
        }

        @Override
        public boolean hasChanged() {
            return false;
        }
    }

    private static JwtValidator tokens(Keys keys) {
        Bearer rules = new Bearer(
                URI.create("file:///x"),
                Map.of(),
                "https://issuer",
                List.of("chronik"),
                "sub",
                "scope",
                30_000,
                60_000,
                100,
                400);
        return new JwtValidator(
                rules, new JwksCache(keys, new JwksCache.Intervals(60_000, 100, 400), () -> keys.nowMs));
    }

    @Test
    void takesATokenFromAnIssuerWhoseClockIsAhead() throws InvalidTokenException {
        assertThat(tokens(new Keys(ISSUER))
                        .validate(ISSUER.token(CLAIMS), NOW_MS - 60_000)
                        .principalName())
                .isEqualTo("alice");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512", "EdDSA", "Ed25519",
                "Ed448"
            })
    void takesTokensSignedByEachAlgorithmWithAPrivateKey(String algorithm) throws InvalidTokenException {
        // Given
        Issuer issuer = Issuer.of("k", algorithm);

        // When
        ValidToken token = tokens(new Keys(ISSUER, issuer)).validate(issuer.token(CLAIMS), NOW_MS);

        // Then
        assertThat(token.principalName()).isEqualTo("alice");
        assertThat(token.scope()).containsExactly("read", "write");
        assertThat(token.lifetimeMs()).isEqualTo(1_000_600_000);
        assertThat(token).asString().doesNotContain(token.value());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        "https://issuer"       | "https://issuer2"  | issuer does not match
        "iss":"https://issuer",|                    | issuer does not match
        "chronik"              | "chronik2"         | audience does not match
        "aud":["other","chronik"], |                | audience does not match
        "exp":1000600,         |                    | no valid exp claim
        "exp":1000600          | "exp":"1000600"    | claim of the wrong type
        "exp":1000600          | "exp":1e99         | no valid exp claim
        "iat":1000000,         |                    | no valid iat claim
        "exp":1000600          | "exp":999970       | has expired
        "iat":1000000          | "iat":1,"nbf":1000031 | not valid yet
        "sub":"alice",         |                    | no user name
        "alice"                | ""                 | no user name
        "alice"                | 7                  | no user name
        "sub"                  | "sub":"bob","sub"  | invalid JSON
        """, quoteCharacter = '`')
    void refusesClaimsThatDoNotFit(String part, String instead, String cause) {
        // Given
        String claims = CLAIMS.replace(part.strip(), instead == null ? "" : instead.strip());
        assertThat(claims).isNotEqualTo(CLAIMS);

        // Then
        assertThatThrownBy(() -> tokens(new Keys(ISSUER)).validate(ISSUER.token(claims), NOW_MS))
                .isInstanceOf(InvalidTokenException.class)
                .hasMessageContaining(cause)
                .hasMessageNotContainingAny("alice", "https://issuer", Issuer.base64(claims))
                .hasNoCause();
    }

    @Test
    void aKeyIsUsedOnlyForItsOwnAlgorithmAndCurve() {
        // Given
        Issuer edwards = Issuer.of("ed", "Ed25519");
        Keys keys = new Keys();
        String restricted = ISSUER.key().replace("\"use\"", "\"alg\":\"PS256\",\"use\"");
        keys.set = ("{\"keys\":[" + restricted + "," + edwards.key() + "]}").getBytes(StandardCharsets.UTF_8);

        // Then
        for (String token : List.of(ISSUER.token(CLAIMS), edwards.token("{\"alg\":\"Ed448\"}", CLAIMS)))
            assertThatThrownBy(() -> tokens(keys).validate(token, NOW_MS)).hasMessageContaining("unknown key");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[]",
                "null",
                "{\"alg\":7}",
                "{\"alg\":\"RS256\",\"kid\":[]}",
                "{\"cty\":\"JWT\"}",
                "{\"enc\":\"A128GCM\"}"
            })
    void aMalformedHeaderIsRejected(String header) {
        refused(ISSUER.token(header, CLAIMS), "token");
    }

    @Test
    void deeplyNestedJsonIsRejected() {
        String nested = "[".repeat(20_000) + "]".repeat(20_000);
        for (String name : List.of("alg", "kid", "cty", "crit"))
            refused(ISSUER.token("{\"" + name + "\":" + nested + "}", CLAIMS), "token");
    }

    @Test
    void aTokenFromAnIssuerWhoseClockIsAheadIsValid() throws InvalidTokenException {
        String token = ISSUER.token(CLAIMS.replace("1000000", "1000300"));

        assertThat(tokens(new Keys(ISSUER)).validate(token, NOW_MS).principalName())
                .isEqualTo("alice");
    }

    @Test
    void clocksMayDifferABit() throws InvalidTokenException {
        JwtValidator tokens = tokens(new Keys(ISSUER));
        for (long nowMs : new long[] {970_000_000L + 30_000_000L - 30_000L, 1_000_629_999L})
            assertThat(tokens.validate(ISSUER.token(CLAIMS), nowMs).principalName())
                    .isEqualTo("alice");
    }

    @Test
    void refusesWhatNoPrivateKeyOfTheIssuerHasSigned() throws Exception {
        // Given
        String unsigned = Issuer.base64("{\"alg\":\"none\"}") + "." + Issuer.base64(CLAIMS) + ".";
        String head = Issuer.base64("{\"alg\":\"HS256\",\"kid\":\"k1\"}") + "." + Issuer.base64(CLAIMS);
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(ISSUER.keys().getPublic().getEncoded(), "HmacSHA256"));
        String withPublicKey = head + "." + Issuer.base64(mac.doFinal(head.getBytes(StandardCharsets.US_ASCII)));
        String foreign = Issuer.of("k1", "RS256").token(CLAIMS);
        String unknown = Issuer.of("k2", "RS256").token(CLAIMS);
        String token = ISSUER.token(CLAIMS);
        String moved = token.substring(0, token.indexOf('.') + 1)
                + Issuer.base64(CLAIMS.replace("alice", "admin"))
                + token.substring(token.lastIndexOf('.'));
        String critical = ISSUER.token("{\"alg\":\"RS256\",\"kid\":\"k1\",\"crit\":[\"x\"],\"x\":1}", CLAIMS);

        // Then
        refused(unsigned, "not signed with a supported");
        refused(
                unsigned.replace(Issuer.base64("{\"alg\":\"none\"}"), Issuer.base64("{\"alg\":\"NoNe\"}")),
                "not signed");
        refused(withPublicKey, "not signed with a supported");
        refused(foreign, "invalid signature");
        refused(unknown, "unknown key");
        refused(moved, "invalid signature");
        refused(critical, "unsupported extensions");
    }

    private static void refused(String token, String cause) {
        assertThatThrownBy(() -> tokens(new Keys(ISSUER)).validate(token, NOW_MS))
                .isInstanceOf(InvalidTokenException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void aNewKeyOfTheIssuerCountsAtOnce() throws InvalidTokenException {
        // Given
        Keys keys = new Keys(ISSUER);
        JwtValidator tokens = tokens(keys);
        tokens.validate(ISSUER.token(CLAIMS), NOW_MS);

        // When
        Issuer next = Issuer.of("k2", "ES256");
        keys.set = Issuer.set(next);
        keys.nowMs = 1_000;

        // Then
        assertThat(tokens.validate(next.token(CLAIMS), NOW_MS).principalName()).isEqualTo("alice");
        assertThatThrownBy(() -> tokens.validate(ISSUER.token(CLAIMS), NOW_MS)).hasMessageContaining("unknown key");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"alg\":\"ES256\"}", "{\"alg\":\"ES256\",\"kid\":\"any\"}"})
    void keysWithoutIdsAreAcceptedAndCanBeRotated(String header) throws InvalidTokenException {
        // Given
        Issuer first = Issuer.of("", "ES256");
        Keys keys = new Keys(first);
        JwtValidator tokens = tokens(keys);
        tokens.validate(first.token(header, CLAIMS), NOW_MS);

        // When
        Issuer next = Issuer.of("", "ES256");
        keys.set = Issuer.set(next);
        keys.nowMs = 1_000;

        // Then
        assertThat(tokens.validate(next.token(header, CLAIMS), NOW_MS).principalName())
                .isEqualTo("alice");
        assertThatThrownBy(() -> tokens.validate(first.token(header, CLAIMS), NOW_MS))
                .hasMessageContaining("invalid signature");
    }

    @Test
    void aKeyMayBePublishedInStandardBase64() throws InvalidTokenException {
        Keys keys = new Keys();
        String padded = ISSUER.key().replace('-', '+').replace('_', '/').replace("\",\"e\"", "==\",\"e\"");
        keys.set = ("{\"keys\":[" + padded + "]}").getBytes(StandardCharsets.UTF_8);
        assertThat(tokens(keys).validate(ISSUER.token(CLAIMS), NOW_MS).principalName())
                .isEqualTo("alice");
    }

    @Test
    void theKeysFromBeforeCountWhileTheIssuerIsGone() throws InvalidTokenException {
        // Given
        Keys keys = new Keys(ISSUER);
        JwtValidator tokens = tokens(keys);
        tokens.validate(ISSUER.token(CLAIMS), NOW_MS);

        // When
        keys.broken = true;
        keys.nowMs = 120_000;

        // Then
        for (int i = 0; i < 10; i++) tokens.validate(ISSUER.token(CLAIMS), NOW_MS);
        assertThat(keys.reads).isEqualTo(2);
        keys.nowMs += 100;
        tokens.validate(ISSUER.token(CLAIMS), NOW_MS);
        assertThat(keys.reads).isEqualTo(3);
    }

    @Test
    void madeUpKeysMakeUsAskOnceASecond() {
        Keys keys = new Keys(ISSUER);
        JwtValidator tokens = tokens(keys);
        Issuer other = Issuer.of("other", "ES256");
        for (keys.nowMs = 0; keys.nowMs < 10_000; keys.nowMs += 10)
            assertThatThrownBy(() -> tokens.validate(other.token(CLAIMS), NOW_MS))
                    .hasMessageContaining("unknown key");
        assertThat(keys.reads).isEqualTo(10);
    }

    /// The last character of a signature has bits that no byte has.
    @Test
    void aTokenHasOneTextOnly() {
        // Given
        String token = ISSUER.token(CLAIMS);
        String alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
        int last = alphabet.indexOf(token.charAt(token.length() - 1));

        // When
        String other = token.substring(0, token.length() - 1) + alphabet.charAt(last + 1);

        // Then
        assertThatThrownBy(() -> tokens(new Keys(ISSUER)).validate(other, NOW_MS))
                .isInstanceOf(InvalidTokenException.class)
                .hasMessageContaining("not Base64");
    }

    /// A changed token never counts, and says so by the one exception.
    @Test
    void whateverTheTokenIsItGetsAnAnswer() {
        JwtValidator tokens = tokens(new Keys(ISSUER));
        byte[] token = ISSUER.token(CLAIMS).getBytes(StandardCharsets.US_ASCII);
        for (long seed = 0; seed < Corruption.count(3_000); seed++) {
            String corrupted = new String(Corruption.of(token, new Random(seed)), StandardCharsets.ISO_8859_1);
            assertThatThrownBy(() -> tokens.validate(corrupted, NOW_MS))
                    .as("seed " + seed + ": " + corrupted)
                    .isInstanceOf(InvalidTokenException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "{}",
                "{\"keys\":{}}",
                "{\"keys\":[]}",
                "{\"keys\":[1,{}]}",
                "<html>",
                "{\"keys\":[{\"kty\":\"RSA\",\"n\":\"AQAB\",\"e\":\"AQAB\"}]}",
                "{\"keys\":[{\"kty\":\"oct\",\"k\":\"AQAB\"}]}"
            })
    void aSetWithoutAUsableKeyIsRefused(String set) {
        assertThatThrownBy(() -> VerificationKey.parseSet(set.getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(IOException.class);
    }
}
