package io.chronik.security.sasl;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.server.security.Corruption;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class PlainMechanismTest {
    @AutoClose
    private final AuthenticationThreads threads = new AuthenticationThreads();

    private final TestCredentials credentials = new TestCredentials();
    private final PasswordVerifier passwords = new PasswordVerifier(
            Map.of("admin", "of file"), credentials, new DecoyCredentials(credentials), threads, new byte[32]);
    private final PlainMechanism plain = new PlainMechanism(passwords, credentials.bearerTokens(0));

    private SaslStep login(String message) {
        return plain.begin().next(message.replace('|', '\0').getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @EnumSource(ScramMechanism.class)
    void takesUsersOfTheSettingsAndOfTheMetadata(ScramMechanism mechanism) {
        // Given
        credentials.add(mechanism, "alice", "secret");

        // Then
        for (String message : new String[] {"|admin|of file", "|alice|secret", "alice|alice|secret", "|alice|secret"})
            assertThat(login(message)).as(message).isInstanceOf(SaslStep.Accepted.class);
        for (String message : new String[] {"|admin|secret", "|alice|of file", "|alice|secre", "|bob|secret", "|x|x"})
            assertThat(login(message)).as(message).isInstanceOf(SaslStep.Rejected.class);
    }

    @ParameterizedTest
    @EnumSource(ScramMechanism.class)
    void aPasswordMatchesOnBothSidesOfTheHashsBlockSize(ScramMechanism mechanism) {
        for (int length : new int[] {64, 65, 128, 129, 300}) {
            String start = "a".repeat(length - 1);
            credentials.add(mechanism, "alice", start + "b");

            assertThat(passwords.check("alice", start + "b"))
                    .as("%d bytes", length)
                    .isPresent();
            assertThat(passwords.check("alice", start + "c"))
                    .as("%d bytes", length)
                    .isEmpty();
        }
    }

    @Test
    void anEmptyPasswordIsRejected() {
        credentials.add(ScramMechanism.SCRAM_SHA_256, "alice", "secret");
        for (String user : new String[] {"admin", "alice", "nobody"})
            assertThat(passwords.check(user, "")).as(user).isEmpty();
    }

    @Test
    void theOldPasswordIsRejectedAfterAChange() {
        // Given
        credentials.add(ScramMechanism.SCRAM_SHA_256, "alice", "old");
        assertThat(login("|alice|old")).isInstanceOf(SaslStep.Accepted.class);

        // When
        credentials.add(ScramMechanism.SCRAM_SHA_256, "alice", "new");

        // Then
        assertThat(login("|alice|old")).isInstanceOf(SaslStep.Rejected.class);
        assertThat(login("|alice|new")).isInstanceOf(SaslStep.Accepted.class);
    }

    @Test
    void aDeletedUserNoLongerExists() {
        // Given
        credentials.add(ScramMechanism.SCRAM_SHA_256, "alice", "secret");
        AuthenticatedUser alice = ((SaslStep.Accepted) login("|alice|secret")).user();
        AuthenticatedUser admin = ((SaslStep.Accepted) login("|admin|of file")).user();

        // When
        credentials.remove(ScramMechanism.SCRAM_SHA_256, "alice");

        // Then
        assertThat(alice.stillExists().getAsBoolean()).isFalse();
        assertThat(admin.stillExists().getAsBoolean()).isTrue();
        assertThat(login("|alice|secret")).isInstanceOf(SaslStep.Rejected.class);
    }

    /// As many iterations as the others have, which is seen by the time that they take at least.
    @Test
    @Tag("slow")
    void anUnknownUserCostsAsMuchAsAWrongPassword() {
        credentials.usualIterations = 1_000_000;
        long beganNs = System.nanoTime();
        assertThat(login("|nobody|x")).isInstanceOf(SaslStep.Rejected.class);
        assertThat(System.nanoTime() - beganNs).isGreaterThan(50_000_000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        bob|admin|of file ; the authorization id differs from the user name
        |admin|           ; no password
        ||of file         ; no user name
        admin|of file     ; malformed message
        |admin|of file|x  ; malformed message
        |admin|wrong      ; unknown user or wrong password
        |nobody|wrong     ; unknown user or wrong password
        """)
    void theReasonForAFailureGoesOnlyToTheLog(String message, String cause) {
        // When
        SaslStep.Rejected refused = (SaslStep.Rejected) login(message.strip());

        // Then
        assertThat(refused.cause()).isEqualTo(cause);
        assertThat(refused.clientMessage()).isEqualTo("Authentication failed: the credentials are not valid for PLAIN");
    }

    @Test
    void aMistakeOfOursIsNotBlamedOnTheClient() {
        credentials.afterNextLook(() -> {
            throw new IllegalStateException("as a test wants it");
        });
        assertThat(login("|alice|secret"))
                .isInstanceOfSatisfying(
                        SaslStep.Rejected.class,
                        refused -> assertThat(refused.cause()).isEqualTo("internal error"));
    }

    @Test
    @Tag("slow")
    void everyCorruptMessageGetsAResponse() {
        byte[] right = "\0admin\0of file".getBytes(StandardCharsets.UTF_8);
        for (long seed = 0; seed < Corruption.count(300); seed++) {
            SaslStep step = plain.begin().next(Corruption.of(right, new Random(seed)));
            assertThat(step).as("seed " + seed).isInstanceOf(SaslStep.Rejected.class);
        }
    }
}
