package io.chronik.security.sasl;

import io.chronik.metadata.security.Login;
import io.chronik.metadata.security.Revocation;
import io.chronik.security.sasl.CredentialStore.Token;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/// Users and tokens that a test makes and deletes.
final class TestCredentials implements CredentialStore {
    private record Key(ScramMechanism mechanism, String user) {}

    private final Map<Key, ScramCredential> users = new ConcurrentHashMap<>();
    final Map<String, Token> tokens = new ConcurrentHashMap<>();
    private volatile Runnable afterNextLook = () -> {};
    volatile int usualIterations = 4_096;

    TestCredentials add(ScramMechanism mechanism, String user, String password) {
        return add(mechanism, user, password, 4_096);
    }

    TestCredentials add(ScramMechanism mechanism, String user, String password, int iterations) {
        users.put(
                new Key(mechanism, user),
                PasswordVerifier.formatter(mechanism).generateCredential(password, iterations));
        return this;
    }

    void remove(ScramMechanism mechanism, String user) {
        users.remove(new Key(mechanism, user));
    }

    /// Runs `event` right after the next lookup of a user, as a concurrent change would.
    void afterNextLook(Runnable event) {
        afterNextLook = event;
    }

    @Override
    public Optional<ScramCredential> ofUser(ScramMechanism mechanism, String user) {
        Optional<ScramCredential> found = Optional.ofNullable(users.get(new Key(mechanism, user)));
        Runnable event = afterNextLook;
        afterNextLook = () -> {};
        event.run();
        return found;
    }

    @Override
    public Optional<Token> token(String id) {
        return Optional.ofNullable(tokens.get(id));
    }

    @Override
    public int usualIterations(ScramMechanism mechanism) {
        return usualIterations;
    }

    @Override
    public byte[] secret() {
        return "only inside".getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Optional<Login> login(String id, boolean catchesUp) {
        return Optional.empty();
    }

    @Override
    public Revocation revocation(String user) {
        return Revocation.NONE;
    }

    @Override
    public Optional<String> whyNoProviderUsers() {
        return Optional.empty();
    }

    BearerTokens bearerTokens(long nowMs, JwtValidator... validators) {
        return new BearerTokens(this, _ -> "", Optional.empty(), List.of(validators), () -> nowMs);
    }
}
