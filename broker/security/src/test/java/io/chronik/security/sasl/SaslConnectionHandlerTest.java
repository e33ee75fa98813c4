package io.chronik.security.sasl;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.net.RawClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslAuthenticateResponse;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.apache.kafka.common.requests.SaslHandshakeResponse;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class SaslConnectionHandlerTest {
    /// Longer than a test waits for anything.
    private static final long PATIENCE_MS = 60_000;
    private static final String PLAIN = "PLAIN";
    private static final String SCRAM = "SCRAM-SHA-256";

    private static TestSaslServer server() throws Exception {
        return new TestSaslServer(0, PATIENCE_MS, true);
    }

    private static SaslHandshakeResponse handshake(RawClient client, String mechanism, int version) throws IOException {
        SaslHandshakeRequest request =
                new SaslHandshakeRequest(new SaslHandshakeRequestData().setMechanism(mechanism), (short) version);
        client.send(request, 1);
        return (SaslHandshakeResponse) client.receive(request, 1);
    }

    private static SaslAuthenticateRequest message(byte[] bytes, int version) {
        return new SaslAuthenticateRequest(new SaslAuthenticateRequestData().setAuthBytes(bytes), (short) version);
    }

    private static SaslAuthenticateResponse say(RawClient client, byte[] bytes, int version) throws IOException {
        SaslAuthenticateRequest request = message(bytes, version);
        client.send(request, 2);
        return (SaslAuthenticateResponse) client.receive(request, 2);
    }

    private static byte[] plain(String user, String password) {
        return ("\0" + user + "\0" + password).getBytes(StandardCharsets.UTF_8);
    }

    private static SaslAuthenticateResponse loginPlain(RawClient client, String user, String password)
            throws IOException {
        assertThat(handshake(client, PLAIN, 1).error()).isEqualTo(Errors.NONE);
        return say(client, plain(user, password), 2);
    }

    private static MetadataRequest who() {
        return new MetadataRequest(new MetadataRequestData(), (short) 12);
    }

    /// The client's principal, as the server sees it.
    private static String name(RawClient client) throws IOException {
        client.send(who(), 3);
        return ((MetadataResponse) client.receive(who(), 3)).data().clusterId();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void authenticationOpensTheConnectionAtEachVersion(int version) throws Exception {
        try (TestSaslServer server = server();
                RawClient client = server.client()) {
            // Given
            assertThat(client.ping().data().apiKeys().find(ApiKeys.SASL_AUTHENTICATE.id))
                    .isNotNull();
            ScramSaslClient scram = ScramClient.client(ScramMechanism.SCRAM_SHA_256, "alice", "secret", false);
            assertThat(handshake(client, SCRAM, 1).enabledMechanisms()).containsExactly(PLAIN, SCRAM);

            // When
            byte[] answer = scram.evaluateChallenge(new byte[0]);
            while (!scram.isComplete())
                answer = scram.evaluateChallenge(say(client, answer, version).saslAuthBytes());

            // Then
            assertThat(name(client)).isEqualTo("User:alice");
        }
    }

    @Test
    void afterAHandshakeOfVersion0TokensComeWithoutHeaders() throws Exception {
        try (TestSaslServer server = server();
                RawClient client = server.client();
                RawClient wrong = server.client()) {
            // When
            ScramSaslClient scram = ScramClient.client(ScramMechanism.SCRAM_SHA_256, "alice", "secret", false);
            assertThat(handshake(client, SCRAM, 0).error()).isEqualTo(Errors.NONE);
            byte[] answer = scram.evaluateChallenge(new byte[0]);
            while (!scram.isComplete()) {
                client.sendInt(answer.length).send(answer);
                answer = scram.evaluateChallenge(bytes(client.receive()));
            }

            // Then
            assertThat(name(client)).isEqualTo("User:alice");
            handshake(wrong, PLAIN, 0);
            byte[] token = plain("alice", "x");
            assertThat(wrong.sendInt(token.length).send(token).closedByServer()).isTrue();
        }
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    @Test
    void noOtherRequestPassesBeforeAuthentication() throws Exception {
        try (TestSaslServer server = server()) {
            try (RawClient client = server.client()) {
                assertThatThrownBy(client.send(who(), 1)::receive).isInstanceOf(IOException.class);
            }
            try (RawClient client = server.client()) {
                byte[] produceV2 = {0, 0, 0, 20, 0, 0, 0, 2, 0, 0, 0, 1, -1, -1, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0};
                assertThatThrownBy(client.send(produceV2)::receive).isInstanceOf(IOException.class);
            }
            try (RawClient client = server.client()) {
                assertThat(say(client, plain("alice", "secret"), 2).error()).isEqualTo(Errors.ILLEGAL_SASL_STATE);
                assertThat(client.closedByServer()).isTrue();
            }
            try (RawClient client = server.client()) {
                handshake(client, PLAIN, 1);
                client.send(who(), 3);
                MetadataResponse refusal = (MetadataResponse) client.receive(who(), 3);
                assertThat(refusal.data().clusterId()).isNull();
                assertThat(client.closedByServer()).isTrue();
            }
            try (RawClient client = server.client()) {
                assertThat(client.sendInt(TestSaslServer.MAX_MESSAGE_BYTES + 1).closedByServer())
                        .isTrue();
            }
        }
    }

    @Test
    void largeRequestsPassAfterAuthentication() throws Exception {
        try (TestSaslServer server = server();
                RawClient client = server.client()) {
            loginPlain(client, "alice", "secret");
            MetadataRequest request = new MetadataRequest(
                    new MetadataRequestData()
                            .setTopics(
                                    List.of(new MetadataRequestData.MetadataRequestTopic().setName("x".repeat(9_000)))),
                    (short) 12);
            client.send(request, 1);
            assertThat(((MetadataResponse) client.receive(request, 1)).data().clusterId())
                    .isEqualTo("User:alice");
        }
    }

    @Test
    void pipelinedRequestsGetTheirResponsesInOrder() throws Exception {
        try (TestSaslServer server = server();
                RawClient client = server.client()) {
            // When
            SaslHandshakeRequest begin =
                    new SaslHandshakeRequest(new SaslHandshakeRequestData().setMechanism(PLAIN), (short) 1);
            SaslAuthenticateRequest message = message(plain("alice", "secret"), 2);
            ByteBuffer all = ByteBuffer.allocate(500)
                    .put(RawClient.frame(begin, 1))
                    .put(RawClient.frame(message, 2))
                    .put(RawClient.frame(who(), 3))
                    .flip();
            client.send(bytes(all));

            // Then
            client.receive(begin, 1);
            client.receive(message, 2);
            assertThat(((MetadataResponse) client.receive(who(), 3)).data().clusterId())
                    .isEqualTo("User:alice");
        }
    }

    @Test
    void aFailureIsDelayedHasKafkasErrorAndClosesTheConnection() throws Exception {
        try (TestSaslServer server = server()) {
            for (String user : new String[] {"alice", "nobody", "\"'\u0007\n", "x".repeat(1_900)}) {
                try (RawClient client = server.client()) {
                    handshake(client, PLAIN, 1);
                    long beganNs = System.nanoTime();
                    SaslAuthenticateResponse answer = say(client, plain(user, "wrong"), 2);
                    assertThat(answer.error()).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED);
                    assertThat(answer.errorMessage())
                            .isEqualTo("Authentication failed: the credentials are not valid for PLAIN");
                    assertThat(NANOSECONDS.toMillis(System.nanoTime() - beganNs))
                            .isGreaterThanOrEqualTo(TestSaslServer.DELAY_MS);
                    assertThat(client.closedByServer()).isTrue();
                }
            }
            try (RawClient client = server.client()) {
                SaslHandshakeResponse answer = handshake(client, "GSSAPI", 1);
                assertThat(answer.error()).isEqualTo(Errors.UNSUPPORTED_SASL_MECHANISM);
                assertThat(answer.enabledMechanisms()).containsExactly(PLAIN, SCRAM);
                assertThat(client.closedByServer()).isTrue();
            }
        }
    }

    @Test
    void anInternalErrorGetsAResponseToo() throws Exception {
        try (TestSaslServer server = server();
                RawClient client = server.client()) {
            handshake(client, TestSaslServer.BROKEN, 1);
            assertThat(say(client, new byte[1], 2).error()).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED);
            assertThat(client.closedByServer()).isTrue();
        }
    }

    @Test
    void aClientThatTimesOutIsDisconnected() throws Exception {
        try (TestSaslServer server = new TestSaslServer(0, 1_000, true);
                RawClient silent = server.client();
                RawClient slow = server.client();
                RawClient quick = server.client()) {
            loginPlain(quick, "alice", "secret");
            handshake(slow, SCRAM, 1);
            assertThat(silent.closedByServer()).isTrue();
            assertThat(slow.closedByServer()).isTrue();
            assertThat(name(quick)).isEqualTo("User:alice");
        }
    }

    @Test
    void theOldestUnauthenticatedConnectionMakesRoomForOthers() throws Exception {
        try (TestSaslServer server = server()) {
            // Given
            RawClient alice = server.client();
            loginPlain(alice, "alice", "secret");
            List<RawClient> silent = new ArrayList<>();
            for (int i = 0; i < TestSaslServer.MAX_STRANGERS; i++) {
                silent.add(server.client());
                silent.getLast().ping();
            }

            // When
            RawClient bob = server.client();
            loginPlain(bob, "bob", "secret");

            // Then
            assertThat(silent.getFirst().closedByServer()).isTrue();
            for (RawClient each : silent.subList(1, silent.size())) each.ping();
            assertThat(name(alice)).isEqualTo("User:alice");
            assertThat(name(bob)).isEqualTo("User:bob");
        }
    }

    @Test
    void incompleteRequestsBeforeAuthenticationDelayNoOtherClient() throws Exception {
        try (TestSaslServer server = server();
                RawClient alice = server.client();
                RawClient bob = server.client()) {
            // Given
            loginPlain(alice, "alice", "secret");
            int half = TestSaslServer.MAX_MESSAGE_BYTES / 2;
            List<RawClient> crowd = new ArrayList<>();
            for (int i = 1; i < TestSaslServer.MAX_STRANGERS; i++)
                crowd.add(server.client()
                        .sendInt(TestSaslServer.MAX_MESSAGE_BYTES)
                        .send(new byte[half]));
            Awaitility.await("memory is used up").until(server::memoryIsUsedUp);

            // Then
            assertThat(name(alice)).isEqualTo("User:alice");
            loginPlain(bob, "bob", "secret");
            assertThat(name(bob)).isEqualTo("User:bob");
            for (RawClient one : crowd) one.close();
        }
    }

    @Test
    void aDeletedUserLosesItsConnections() throws Exception {
        try (TestSaslServer server = server();
                RawClient alice = server.client();
                RawClient bob = server.client()) {
            // Given
            loginPlain(alice, "alice", "secret");
            loginPlain(bob, "bob", "secret");

            // When
            server.credentials.remove(ScramMechanism.SCRAM_SHA_256, "alice");
            server.login.onCredentialsChanged();

            // Then
            assertThat(alice.closedByServer()).isTrue();
            assertThat(name(bob)).isEqualTo("User:bob");
        }
    }

    @Test
    void aUserDeletedDuringAuthenticationIsDisconnected() throws Exception {
        try (TestSaslServer server = server();
                RawClient alice = server.client()) {
            server.credentials.afterNextLook(() -> {
                server.credentials.remove(ScramMechanism.SCRAM_SHA_256, "alice");
                server.login.onCredentialsChanged();
            });
            handshake(alice, PLAIN, 1);
            assertThat(alice.send(message(plain("alice", "secret"), 2), 2).closedByServer())
                    .isTrue();
        }
    }

    @Test
    void onlyTheSameUserCanReauthenticateOnAConnection() throws Exception {
        try (TestSaslServer server = new TestSaslServer(3_600_000, PATIENCE_MS, true);
                RawClient client = server.client()) {
            // Given
            assertThat(loginPlain(client, "alice", "secret").sessionLifetimeMs())
                    .isEqualTo(3_600_000);

            // Then
            assertThat(loginPlain(client, "alice", "secret").error()).isEqualTo(Errors.NONE);
            assertThat(name(client)).isEqualTo("User:alice");
            SaslHandshakeResponse again = handshake(client, PLAIN, 1);
            assertThat(again.error()).isEqualTo(Errors.ILLEGAL_SASL_STATE); // Within a second.
            while (again.error() != Errors.NONE) again = handshake(client, PLAIN, 1);
            assertThat(say(client, plain("bob", "secret"), 2).error()).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED);
            assertThat(client.closedByServer()).isTrue();
        }
    }

    @Test
    void aClientThatDoesNotReauthenticateIsDisconnected() throws Exception {
        try (TestSaslServer server = new TestSaslServer(200, PATIENCE_MS, true);
                RawClient client = server.client()) {
            assertThat(loginPlain(client, "alice", "secret").sessionLifetimeMs())
                    .isEqualTo(200);
            long endNs = System.nanoTime() + 10_000_000_000L;
            int answers = 0;
            try {
                for (; System.nanoTime() < endNs; answers++)
                    assertThat(name(client)).isEqualTo("User:alice");
            } catch (IOException closed) {
                endNs = 0;
            }
            assertThat(endNs).isZero();
            assertThat(answers).isPositive();
        }
    }

    @Test
    void withOptionalSaslOtherClientsAreAnonymous() throws Exception {
        try (TestSaslServer server = new TestSaslServer(0, 100, false);
                RawClient anonymous = server.client();
                RawClient alice = server.client()) {
            assertThat(name(anonymous)).isEqualTo("User:ANONYMOUS");
            loginPlain(alice, "alice", "secret");
            assertThat(name(alice)).isEqualTo("User:alice");
        }
    }
}
