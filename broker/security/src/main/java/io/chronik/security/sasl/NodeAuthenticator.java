package io.chronik.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.chronik.api.authorization.ScramLogin;
import io.chronik.base.Lazy;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.sasl.SaslConfig;
import io.chronik.host.config.sasl.SaslConfig.Bearer;
import io.chronik.host.config.sasl.SaslListeners;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.config.Printable;
import io.chronik.metadata.source.ImageListener;
import io.chronik.tls.InvalidKeysException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node's SASL authentication. It creates a [SaslAuthenticator] for each listener, and verifies the passwords
/// of HTTP and console users. Thread-safe.
public final class NodeAuthenticator implements ImageListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeAuthenticator.class);
    private static final int KEY_BYTES = 32;
    private static final long TIMEOUT_MS = 10_000;

    private final CredentialStore credentials;
    private final DecoyCredentials decoys;
    private final AuthenticationMeter meter;
    private final LongSupplier nowMs;
    private final AuthenticationThreads threads = new AuthenticationThreads();
    private final byte[] passwordKey = new byte[KEY_BYTES];
    private final List<SaslAuthenticator> listeners = new CopyOnWriteArrayList<>();

    /// The verifiers of the listeners whose JAAS configuration defines PLAIN users.
    private final List<PasswordVerifier> staticUsers = new CopyOnWriteArrayList<>();

    /// The token validators of the listeners that offer OAUTHBEARER.
    private final List<JwtValidator> bearerTokens = new CopyOnWriteArrayList<>();
    /// Shared by all HTTP requests, because it caches the passwords that matched.
    private final Lazy<PasswordVerifier> scramUsers;

    /// A user who has logged in to the console. `isValid` turns false when the user is deleted or its password
    /// changes.
    public record SignedIn(KafkaPrincipal principal, BooleanSupplier isValid) {}

    public NodeAuthenticator(CredentialStore credentials, AuthenticationMeter meter, LongSupplier nowMs) {
        this.nowMs = nowMs;
        this.credentials = credentials;
        this.decoys = new DecoyCredentials(credentials);
        this.meter = meter;
        new SecureRandom().nextBytes(passwordKey);
        this.scramUsers = new Lazy<>(() -> new PasswordVerifier(Map.of(), credentials, decoys, threads, passwordKey));
    }

    /// Reads the listeners' SASL configuration and the local files that it names, so that a mistake fails the node's
    /// start. Blocks on the disk.
    public static SaslListeners readConfig(NodeConfig config) throws InvalidKeysException {
        SaslListeners sasl = SaslListeners.read(config, System.getProperties());
        for (SaslConfig listener : sasl.configs().values()) checkFiles(listener);
        sasl.notices().forEach(notice -> LOG.atWarn().log(Printable.text(notice)));
        return sasl;
    }

    private static void checkFiles(SaslConfig config) throws InvalidKeysException {
        Bearer bearer = config.bearer();
        if (bearer != null) new JwksEndpoint(bearer.keys(), bearer.keysTls()).checkFiles();
    }

    /// Creates the authenticator of one listener. If `required` is false, clients may also stay unauthenticated.
    public SaslAuthenticator of(SaslConfig config, boolean required) {
        Map<String, SaslMechanism> mechanisms = new LinkedHashMap<>();
        for (String name : config.mechanisms()) mechanisms.put(name, mechanism(name, config));
        SaslAuthenticator authenticator =
                new SaslAuthenticator(new SaslPolicy(config, mechanisms, TIMEOUT_MS, required), threads, meter, nowMs);
        listeners.add(authenticator);
        return authenticator;
    }

    private SaslMechanism mechanism(String name, SaslConfig config) {
        ScramMechanism scram = ScramMechanism.forMechanismName(name);
        if (scram != null) return new ScramSaslMechanism(scram, credentials, decoys, threads);
        Bearer bearer = config.bearer();
        if (bearer != null && name.equals(OAuthBearerLoginModule.OAUTHBEARER_MECHANISM)) return bearer(bearer);
        PasswordVerifier passwords =
                new PasswordVerifier(config.plainUsers(), credentials, decoys, threads, passwordKey);
        if (!config.plainUsers().isEmpty()) staticUsers.add(passwords);
        return new PlainMechanism(passwords);
    }

    /// Verifies the password of one of the cluster's SCRAM users, for HTTP. Can take several milliseconds.
    public Optional<KafkaPrincipal> verifyPassword(String user, String password) {
        return scramUsers.get().check(user, password).map(AuthenticatedUser::principal);
    }

    /// Like [#verifyPassword], but also accepts the PLAIN users of all client listeners, for a console session.
    public Optional<SignedIn> signIn(String user, String password) {
        List<ByteBuffer> keys = storedKeys(user);
        return verifyPassword(user, password)
                .or(() -> staticUsers.stream()
                        .flatMap(known -> known.check(user, password).stream())
                        .map(AuthenticatedUser::principal)
                        .findFirst())
                .map(principal -> new SignedIn(principal, () -> keys.equals(storedKeys(user))));
    }

    /// The SCRAM-SHA-256 credential of `user`, or a decoy.
    public ScramLogin scramLogin(String user) {
        ScramMechanism mechanism = ScramMechanism.SCRAM_SHA_256;
        List<ByteBuffer> keys = storedKeys(user);
        ScramCredential decoy = decoys.of(mechanism, user);
        Optional<ScramCredential> known = credentials.ofUser(mechanism, user);
        boolean hasPassword = !keys.isEmpty() || staticUsers.stream().anyMatch(users -> users.isInSettings(user));
        return new ScramLogin(known.orElse(decoy), known.isEmpty() && hasPassword, () -> keys.equals(storedKeys(user)));
    }

    /// Verifies the credentials of a program that sends them with every HTTP request: a delegation token's id and
    /// HMAC, or the password of a PLAIN or SCRAM user.
    public Optional<KafkaPrincipal> verifyClient(String user, String password) {
        return credentials
                .token(user)
                .filter(token -> MessageDigest.isEqual(token.password().getBytes(UTF_8), password.getBytes(UTF_8)))
                .map(CredentialStore.Token::owner)
                .or(() -> staticUsers.stream()
                        .flatMap(known -> known.check(user, password).stream())
                        .map(AuthenticatedUser::principal)
                        .findFirst())
                .or(() -> verifyPassword(user, password));
    }

    /// Verifies a token that the OAUTHBEARER mechanism of some client listener would accept. May block while the
    /// issuer's keys are fetched.
    public Optional<KafkaPrincipal> verifyBearerToken(String token) {
        for (JwtValidator validator : bearerTokens) {
            try {
                String name = validator.validate(token, nowMs.getAsLong()).principalName();
                return Optional.of(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, name));
            } catch (InvalidTokenException invalid) {
                LOG.atDebug().addKeyValue("reason", invalid.getMessage()).log("a bearer token is not valid");
            }
        }
        return Optional.empty();
    }

    private List<ByteBuffer> storedKeys(String user) {
        return Stream.of(ScramMechanism.values())
                .flatMap(mechanism -> credentials.ofUser(mechanism, user).stream())
                .map(credential -> ByteBuffer.wrap(credential.storedKey()))
                .toList();
    }

    private SaslMechanism bearer(Bearer bearer) {
        JwksCache keys = new JwksCache(
                new JwksEndpoint(bearer.keys(), bearer.keysTls()),
                new JwksCache.Intervals(bearer.refreshMs(), bearer.retryMs(), bearer.maxRetryMs()),
                () -> NANOSECONDS.toMillis(System.nanoTime()));
        JwtValidator validator = new JwtValidator(bearer, keys);
        bearerTokens.add(validator);
        return new OAuthBearerMechanism(validator, nowMs);
    }

    /// Closes the connections of users and tokens that have been deleted.
    @Override
    public void onImage(ImageDelta delta) {
        if (delta.security()) listeners.forEach(SaslAuthenticator::onCredentialsChanged);
    }

    /// Call this after the connections have been closed.
    @Override
    public void close() {
        threads.close();
    }
}
