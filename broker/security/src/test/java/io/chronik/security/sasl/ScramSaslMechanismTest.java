package io.chronik.security.sasl;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.security.sasl.CredentialStore.Token;
import io.chronik.server.security.Corruption;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFirstMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFirstMessage;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class ScramSaslMechanismTest {
    private static final ScramMechanism SHA_256 = ScramMechanism.SCRAM_SHA_256;

    @AutoClose
    private final AuthenticationThreads threads = new AuthenticationThreads();

    private final TestCredentials credentials = new TestCredentials();

    private SaslExchange begin(ScramMechanism mechanism) {
        return new ScramSaslMechanism(mechanism, credentials, new DecoyCredentials(credentials), threads).begin();
    }

    private SaslStep login(ScramMechanism mechanism, String user, String password, boolean token) throws SaslException {
        return ScramClient.run(begin(mechanism), ScramClient.client(mechanism, user, password, token));
    }

    @ParameterizedTest
    @EnumSource(ScramMechanism.class)
    void aUserAuthenticatesOnlyWithTheCorrectPassword(ScramMechanism mechanism) throws SaslException {
        // Given
        credentials.add(mechanism, "alice", "secret");

        // Then
        assertThat(login(mechanism, "alice", "secret", false))
                .isInstanceOfSatisfying(SaslStep.Accepted.class, accepted -> {
                    assertThat(accepted.user().principal()).isEqualTo(new KafkaPrincipal("User", "alice"));
                    assertThat(accepted.user().lifetimeMs(0, 0)).isZero();
                });
        assertThat(login(mechanism, "alice", "Secret", false))
                .isInstanceOfSatisfying(
                        SaslStep.Rejected.class,
                        refused -> assertThat(refused.cause()).isEqualTo("wrong password"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a,b=c", "\"quoted\"", "O'Brien", "CN=x,OU=y", "user_x", " space ", "*"})
    void namesMayHaveAnyCharacterOfAscii(String name) throws SaslException {
        // Given
        credentials.add(SHA_256, name, "pässword,=");

        // Then
        assertThat(login(SHA_256, name, "pässword,=", false))
                .isInstanceOfSatisfying(
                        SaslStep.Accepted.class,
                        accepted -> assertThat(accepted.user().principal().getName())
                                .isEqualTo(name));
    }

    @Test
    void nonAsciiNamesAreRejectedAndTheLogSaysWhy() throws SaslException {
        // Given
        credentials.add(SHA_256, "jürgen", "secret");

        // Then
        assertThat(login(SHA_256, "jürgen", "secret", false))
                .isInstanceOfSatisfying(
                        SaslStep.Rejected.class,
                        refused -> assertThat(refused.cause()).contains("only ASCII"));
    }

    @Test
    void anUnknownUserLooksLikeAWrongPassword() throws SaslException {
        // Given
        credentials.add(SHA_256, "alice", "secret");

        // When
        SaslStep.Rejected wrong = (SaslStep.Rejected) login(SHA_256, "alice", "x", false);
        SaslStep.Rejected unknown = (SaslStep.Rejected) login(SHA_256, "bob", "x", false);

        // Then
        assertThat(unknown.clientMessage()).isEqualTo(wrong.clientMessage());
        assertThat(unknown.cause()).isEqualTo("unknown user");
        assertThat(firstAnswer("bob")).isEqualTo(firstAnswer("bob")).isNotEqualTo(firstAnswer("carol"));
        assertThat(firstAnswer("bob")).matches("s=[^,]{30,40},i=4096");
        assertThat(firstAnswer("alice")).endsWith(",i=4096");
    }

    /// Without the nonce.
    private String firstAnswer(String user) throws SaslException {
        byte[] hello = ScramClient.client(SHA_256, user, "x", false).evaluateChallenge(new byte[0]);
        String answer = new String(((SaslStep.Challenge) begin(SHA_256).next(hello)).message(), StandardCharsets.UTF_8);
        return answer.substring(answer.indexOf(",s=") + 1);
    }

    @Test
    void aTokenAuthenticatesItsOwnerUntilItExpires() throws SaslException {
        // Given
        credentials.tokens.put("id", new Token(new KafkaPrincipal("User", "alice"), List.of(), "hmac", 10_000));

        // When
        SaslStep step = login(SHA_256, "id", "hmac", true);

        // Then
        assertThat(step).isInstanceOfSatisfying(SaslStep.Accepted.class, accepted -> {
            AuthenticatedUser user = accepted.user();
            assertThat(user.principal()).isEqualTo(new KafkaPrincipal("User", "alice"));
            assertThat(user.principal().tokenAuthenticated()).isTrue();
            assertThat(user.lifetimeMs(4_000, 0)).isEqualTo(6_000);
            assertThat(user.lifetimeMs(4_000, 500)).isEqualTo(500);
            assertThat(user.stillExists().getAsBoolean()).isTrue();
            credentials.tokens.clear();
            assertThat(user.stillExists().getAsBoolean()).isFalse();
        });
        assertThat(login(SHA_256, "id", "hmac", true)).isInstanceOf(SaslStep.Rejected.class);
    }

    @Test
    void aTokenIsNoUserAndAUserIsNoToken() throws SaslException {
        // Given
        credentials.add(SHA_256, "alice", "secret");
        credentials.tokens.put("id", new Token(new KafkaPrincipal("User", "alice"), List.of(), "hmac", 10_000));

        // Then
        assertThat(login(SHA_256, "alice", "secret", true)).isInstanceOf(SaslStep.Rejected.class);
        assertThat(login(SHA_256, "id", "hmac", false)).isInstanceOf(SaslStep.Rejected.class);
    }

    @Test
    void theProofOfAnotherExchangeIsRejected() throws SaslException {
        // Given
        credentials.add(SHA_256, "alice", "secret");
        ScramSaslClient client = ScramClient.client(SHA_256, "alice", "secret", false);
        SaslExchange first = begin(SHA_256);
        byte[] hello = client.evaluateChallenge(new byte[0]);
        byte[] proof = client.evaluateChallenge(((SaslStep.Challenge) first.next(hello)).message());

        // When
        SaslExchange second = begin(SHA_256);
        second.next(hello);

        // Then
        assertThat(second.next(proof))
                .isInstanceOfSatisfying(
                        SaslStep.Rejected.class,
                        refused -> assertThat(refused.cause()).isEqualTo("the nonce belongs to another exchange"));
        assertThat(first.next(proof)).isInstanceOf(SaslStep.Accepted.class);
    }

    /// Debian's kcat has such a version.
    @ParameterizedTest
    @CsvSource({"secret, true", "wrong, false"})
    void oldLibrdkafkaRepeatsItsNonce(String password, boolean accepted) throws Exception {
        // Given
        credentials.add(SHA_256, "alice", "secret");
        SaslExchange exchange = begin(SHA_256);
        ClientFirstMessage hello = new ClientFirstMessage("n,,n=alice,r=abc".getBytes(StandardCharsets.UTF_8));
        ServerFirstMessage answer =
                new ServerFirstMessage(((SaslStep.Challenge) exchange.next(hello.toBytes())).message());

        // When
        ClientFinalMessage last =
                new ClientFinalMessage("n,,".getBytes(StandardCharsets.UTF_8), "abc" + answer.nonce());
        ScramFormatter formatter = PasswordVerifier.formatter(SHA_256);
        byte[] salted = formatter.saltedPassword(password, answer.salt(), answer.iterations());
        last.proof(formatter.clientProof(salted, hello, answer, last));
        SaslStep step = exchange.next(last.toBytes());

        // Then
        assertThat(step).isInstanceOf(accepted ? SaslStep.Accepted.class : SaslStep.Rejected.class);
        assertThat(exchange.next(last.toBytes())).isInstanceOf(SaslStep.Rejected.class);
    }

    @Test
    void aDifferentAuthorizationIdIsRejected() {
        // Given
        credentials.add(SHA_256, "alice", "secret").add(SHA_256, "admin", "x");

        // When
        SaslStep step = begin(SHA_256).next("n,a=admin,n=alice,r=abc".getBytes(StandardCharsets.UTF_8));

        // Then
        assertThat(step)
                .isInstanceOfSatisfying(
                        SaslStep.Rejected.class,
                        refused -> assertThat(refused.cause())
                                .isEqualTo("the authorization id differs from the user name"));
    }

    /// Messages are truncated, changed and extended at random. Each gets a response, and none authenticates.
    @Test
    void everyCorruptMessageGetsAResponse() throws SaslException {
        credentials.add(SHA_256, "alice", "secret");
        for (long seed = 0; seed < Corruption.count(400); seed++) {
            Random random = new Random(seed);
            SaslExchange exchange = begin(SHA_256);
            ScramSaslClient client = ScramClient.client(SHA_256, "alice", "secret", random.nextBoolean());
            byte[] hello = client.evaluateChallenge(new byte[0]);
            boolean spoiltFirst = random.nextBoolean();
            SaslStep step = exchange.next(spoiltFirst ? Corruption.of(hello, random) : hello);
            if (step instanceof SaslStep.Challenge(byte[] message) && !spoiltFirst)
                step = exchange.next(Corruption.of(client.evaluateChallenge(message), random));
            else if (step instanceof SaslStep.Challenge) step = exchange.next(Corruption.of(hello, random));
            assertThat(step).as("seed " + seed).isInstanceOf(SaslStep.Rejected.class);
            assertThat(exchange.next(hello)).as("seed " + seed).isInstanceOf(SaslStep.Rejected.class);
        }
    }
}
