package io.chronik.server.security.sasl;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.server.security.Spoilt;
import io.chronik.server.security.sasl.Credentials.Token;
import java.nio.charset.StandardCharsets;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Execution(ExecutionMode.CONCURRENT)
class ScramLoginTest {
    private static final ScramMechanism SHA_256 = ScramMechanism.SCRAM_SHA_256;

    @AutoClose
    private final LoginThreads threads = new LoginThreads();

    private final TestCredentials credentials = new TestCredentials();

    private Exchange begin(ScramMechanism mechanism) {
        return new ScramLogin(mechanism, credentials, new Decoys(credentials), threads).begin();
    }

    private Step login(ScramMechanism mechanism, String user, String password, boolean token) throws SaslException {
        return ScramTalk.run(begin(mechanism), ScramTalk.client(mechanism, user, password, token));
    }

    @ParameterizedTest
    @EnumSource(ScramMechanism.class)
    void aUserLogsInWithTheRightPasswordOnly(ScramMechanism mechanism) throws SaslException {
        // Given
        credentials.add(mechanism, "alice", "secret");

        // Then
        assertThat(login(mechanism, "alice", "secret", false)).isInstanceOfSatisfying(Step.Accepted.class, accepted -> {
            assertThat(accepted.user().principal()).isEqualTo(new KafkaPrincipal("User", "alice"));
            assertThat(accepted.user().lifetimeMs(0, 0)).isZero();
        });
        assertThat(login(mechanism, "alice", "Secret", false))
                .isInstanceOfSatisfying(
                        Step.Refused.class,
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
                        Step.Accepted.class,
                        accepted -> assertThat(accepted.user().principal().getName())
                                .isEqualTo(name));
    }

    @Test
    void otherNamesAreRefusedAndTheLogSaysWhy() throws SaslException {
        // Given
        credentials.add(SHA_256, "jürgen", "secret");

        // Then
        assertThat(login(SHA_256, "jürgen", "secret", false))
                .isInstanceOfSatisfying(
                        Step.Refused.class,
                        refused -> assertThat(refused.cause()).contains("ASCII only"));
    }

    @Test
    void whoDoesNotExistLooksLikeAWrongPassword() throws SaslException {
        // Given
        credentials.add(SHA_256, "alice", "secret");

        // When
        Step.Refused wrong = (Step.Refused) login(SHA_256, "alice", "x", false);
        Step.Refused unknown = (Step.Refused) login(SHA_256, "bob", "x", false);

        // Then
        assertThat(unknown.told()).isEqualTo(wrong.told());
        assertThat(unknown.cause()).isEqualTo("unknown user");
        assertThat(firstAnswer("bob")).isEqualTo(firstAnswer("bob")).isNotEqualTo(firstAnswer("carol"));
        assertThat(firstAnswer("bob")).matches("s=[^,]{30,40},i=4096");
        assertThat(firstAnswer("alice")).endsWith(",i=4096");
    }

    /// Without the nonce.
    private String firstAnswer(String user) throws SaslException {
        byte[] hello = ScramTalk.client(SHA_256, user, "x", false).evaluateChallenge(new byte[0]);
        String answer = new String(((Step.Challenge) begin(SHA_256).next(hello)).message(), StandardCharsets.UTF_8);
        return answer.substring(answer.indexOf(",s=") + 1);
    }

    @Test
    void aTokenLogsItsOwnerInUntilItExpires() throws SaslException {
        // Given
        credentials.tokens.put("id", new Token(new KafkaPrincipal("User", "alice"), "hmac", 10_000));

        // When
        Step step = login(SHA_256, "id", "hmac", true);

        // Then
        assertThat(step).isInstanceOfSatisfying(Step.Accepted.class, accepted -> {
            KnownUser user = accepted.user();
            assertThat(user.principal()).isEqualTo(new KafkaPrincipal("User", "alice"));
            assertThat(user.principal().tokenAuthenticated()).isTrue();
            assertThat(user.lifetimeMs(4_000, 0)).isEqualTo(6_000);
            assertThat(user.lifetimeMs(4_000, 500)).isEqualTo(500);
            assertThat(user.stillKnown().getAsBoolean()).isTrue();
            credentials.tokens.clear();
            assertThat(user.stillKnown().getAsBoolean()).isFalse();
        });
        assertThat(login(SHA_256, "id", "hmac", true)).isInstanceOf(Step.Refused.class);
    }

    @Test
    void aTokenIsNoUserAndAUserIsNoToken() throws SaslException {
        // Given
        credentials.add(SHA_256, "alice", "secret");
        credentials.tokens.put("id", new Token(new KafkaPrincipal("User", "alice"), "hmac", 10_000));

        // Then
        assertThat(login(SHA_256, "alice", "secret", true)).isInstanceOf(Step.Refused.class);
        assertThat(login(SHA_256, "id", "hmac", false)).isInstanceOf(Step.Refused.class);
    }

    @Test
    void theProofOfAnotherLoginIsRefused() throws SaslException {
        // Given
        credentials.add(SHA_256, "alice", "secret");
        ScramSaslClient client = ScramTalk.client(SHA_256, "alice", "secret", false);
        Exchange first = begin(SHA_256);
        byte[] hello = client.evaluateChallenge(new byte[0]);
        byte[] proof = client.evaluateChallenge(((Step.Challenge) first.next(hello)).message());

        // When
        Exchange second = begin(SHA_256);
        second.next(hello);

        // Then
        assertThat(second.next(proof))
                .isInstanceOfSatisfying(
                        Step.Refused.class,
                        refused -> assertThat(refused.cause()).isEqualTo("the nonce belongs to another exchange"));
        assertThat(first.next(proof)).isInstanceOf(Step.Accepted.class);
    }

    /// Debian's kcat has such a version.
    @ParameterizedTest
    @CsvSource({"secret, true", "wrong, false"})
    void oldLibrdkafkaRepeatsItsNonce(String password, boolean accepted) throws Exception {
        // Given
        credentials.add(SHA_256, "alice", "secret");
        Exchange exchange = begin(SHA_256);
        ClientFirstMessage hello = new ClientFirstMessage("n,,n=alice,r=abc".getBytes(StandardCharsets.UTF_8));
        ServerFirstMessage answer = new ServerFirstMessage(((Step.Challenge) exchange.next(hello.toBytes())).message());

        // When
        ClientFinalMessage last =
                new ClientFinalMessage("n,,".getBytes(StandardCharsets.UTF_8), "abc" + answer.nonce());
        ScramFormatter formatter = Passwords.formatter(SHA_256);
        byte[] salted = formatter.saltedPassword(password, answer.salt(), answer.iterations());
        last.proof(formatter.clientProof(salted, hello, answer, last));
        Step step = exchange.next(last.toBytes());

        // Then
        assertThat(step).isInstanceOf(accepted ? Step.Accepted.class : Step.Refused.class);
        assertThat(exchange.next(last.toBytes())).isInstanceOf(Step.Refused.class);
    }

    @Test
    void nobodyActsAsSomebodyElse() {
        // Given
        credentials.add(SHA_256, "alice", "secret").add(SHA_256, "admin", "x");

        // When
        Step step = begin(SHA_256).next("n,a=admin,n=alice,r=abc".getBytes(StandardCharsets.UTF_8));

        // Then
        assertThat(step)
                .isInstanceOfSatisfying(
                        Step.Refused.class,
                        refused -> assertThat(refused.cause()).isEqualTo("the authorization id differs from the user name"));
    }

    /// Cut, changed and lengthened at random: each is answered, and none logs in.
    @Test
    void whateverTheMessagesAreTheyGetAnAnswer() throws SaslException {
        credentials.add(SHA_256, "alice", "secret");
        for (long seed = 0; seed < Spoilt.count(400); seed++) {
            Random random = new Random(seed);
            Exchange exchange = begin(SHA_256);
            ScramSaslClient client = ScramTalk.client(SHA_256, "alice", "secret", random.nextBoolean());
            byte[] hello = client.evaluateChallenge(new byte[0]);
            boolean spoiltFirst = random.nextBoolean();
            Step step = exchange.next(spoiltFirst ? Spoilt.of(hello, random) : hello);
            if (step instanceof Step.Challenge(byte[] message) && !spoiltFirst)
                step = exchange.next(Spoilt.of(client.evaluateChallenge(message), random));
            else if (step instanceof Step.Challenge) step = exchange.next(Spoilt.of(hello, random));
            assertThat(step).as("seed " + seed).isInstanceOf(Step.Refused.class);
            assertThat(exchange.next(hello)).as("seed " + seed).isInstanceOf(Step.Refused.class);
        }
    }
}
