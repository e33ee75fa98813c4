package io.chronik.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.chronik.api.authorization.ScramLogin;
import io.chronik.base.Lazy;
import io.chronik.base.ScramMarks;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.sasl.SaslConfig;
import io.chronik.host.config.sasl.SaslConfig.Bearer;
import io.chronik.host.config.sasl.SaslListeners;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.config.Printable;
import io.chronik.metadata.security.ScramKeys;
import io.chronik.metadata.security.SecretBytes;
import io.chronik.metadata.source.ImageListener;
import io.chronik.security.identity.LoginSecret;
import io.chronik.tls.InvalidKeysException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node's SASL authentication. It creates a [SaslAuthenticator] for each listener, and verifies the
/// credentials of HTTP and PostgreSQL clients. Thread-safe.
public final class NodeAuthenticator implements ImageListener, AutoCloseable {
    /// The PostgreSQL user name for any token.
    private static final String TOKEN_USER = "token";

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

    /// The passwords of PLAIN users, by listener.
    private final List<Map<String, String>> jaasPasswords = new CopyOnWriteArrayList<>();

    private final Optional<IdentityProvider> provider;

    public NodeAuthenticator(
            CredentialStore credentials,
            Optional<IdentityProvider> provider,
            AuthenticationMeter meter,
            LongSupplier nowMs) {
        this.provider = provider;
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
        if (name.equals(OAuthBearerLoginModule.OAUTHBEARER_MECHANISM))
            return new OAuthBearerMechanism(tokens(bearer == null ? List.of() : List.of(validator(bearer))));
        PasswordVerifier passwords =
                new PasswordVerifier(config.plainUsers(), credentials, decoys, threads, passwordKey);
        if (!config.plainUsers().isEmpty()) {
            staticUsers.add(passwords);
            jaasPasswords.add(config.plainUsers());
        }
        return new PlainMechanism(passwords, tokens(List.of()));
    }

    private BearerTokens tokens(List<JwtValidator> validators) {
        return new BearerTokens(credentials, this::passwordsOf, provider, validators, nowMs);
    }

    /// Verifies the password of a SCRAM user, or of a PLAIN user of any listener, which is valid until it changes.
    /// Can take several milliseconds.
    public Optional<AuthenticatedUser> verifyPassword(String user, String password) {
        String verified = passwordsOf(user);
        // A listener's verifier knows the SCRAM users too.
        return (staticUsers.isEmpty() ? Stream.of(scramUsers.get()) : staticUsers.stream())
                .flatMap(known -> known.check(user, password).stream())
                .findFirst()
                .map(found -> found.onlyWhile(() -> verified.equals(passwordsOf(user))));
    }

    /// Verifies a password, a delegation token's id and HMAC, or a token that was sent as a password.
    public AuthenticatedUser verify(String user, String password) throws InvalidTokenException {
        Optional<AuthenticatedUser> matched = credentials
                .token(user)
                .filter(token -> MessageDigest.isEqual(token.password().getBytes(UTF_8), password.getBytes(UTF_8)))
                .map(token -> AuthenticatedUser.of(user, token, credentials))
                .or(() -> verifyPassword(user, password));
        return tokens(bearerTokens).orToken(matched, password);
    }

    /// Fails as a wrong password does, unless `password` has the form of a token.
    public AuthenticatedUser verifyTokenAsPassword(String password) throws InvalidTokenException {
        return tokens(bearerTokens).orToken(Optional.empty(), password);
    }

    /// Verifies a login's secret, or an access token that some client listener would accept. May block.
    public AuthenticatedUser verifyToken(String token) throws InvalidTokenException {
        return tokens(bearerTokens).verify(token);
    }

    /// The SCRAM-SHA-256 credential of `user`, or a decoy.
    public ScramLogin scramLogin(String user) {
        ScramMechanism mechanism = ScramMechanism.SCRAM_SHA_256;
        String passwords = passwordsOf(user);
        ScramCredential decoy = decoys.of(mechanism, user);
        Optional<ScramCredential> known = credentials.ofUser(mechanism, user);
        boolean sendsToken = user.equals(TOKEN_USER)
                || LoginSecret.isId(user)
                || provider.filter(one -> user.startsWith(one.userPrefix())).isPresent();
        boolean needsPlainPassword = known.map(
                        credential -> credential.iterations() == ScramMarks.UNPREPARED_ITERATIONS)
                .orElse(sendsToken || !passwords.isEmpty());
        return new ScramLogin(known.orElse(decoy), needsPlainPassword, () -> passwords.equals(passwordsOf(user)));
    }

    public boolean isInJaas(String user) {
        return jaasPasswords.stream().anyMatch(passwords -> passwords.containsKey(user));
    }

    /// A secret text that changes with any password of `user`, and is the same on nodes that have the same ones.
    public String passwordsOf(String user) {
        Set<String> all = new TreeSet<>();
        for (ScramMechanism mechanism : ScramMechanism.values())
            credentials
                    .ofUser(mechanism, user)
                    .ifPresent(found -> all.add(HexFormat.of().formatHex(found.storedKey())));
        for (Map<String, String> passwords : jaasPasswords)
            Optional.ofNullable(passwords.get(user)).ifPresent(all::add);
        return String.join("\0", all);
    }

    /// The credentials that let SCRAM clients use `password`.
    public Map<org.apache.kafka.clients.admin.ScramMechanism, ScramKeys> scramKeysOf(String password) {
        return threads.hash(() -> Stream.of(ScramMechanism.values())
                .collect(Collectors.toMap(MetadataCredentialStore::named, mechanism -> {
                    ScramCredential made = PasswordVerifier.formatter(mechanism)
                            .generateCredential(password, mechanism.minIterations());
                    return new ScramKeys(
                            SecretBytes.of(made.salt()),
                            SecretBytes.of(made.storedKey()),
                            SecretBytes.of(made.serverKey()),
                            made.iterations());
                })));
    }

    private JwtValidator validator(Bearer bearer) {
        JwksCache keys = new JwksCache(
                new JwksEndpoint(bearer.keys(), bearer.keysTls()),
                new JwksCache.Intervals(bearer.refreshMs(), bearer.retryMs(), bearer.maxRetryMs()),
                () -> NANOSECONDS.toMillis(System.nanoTime()));
        JwtValidator validator = new JwtValidator(bearer, keys);
        bearerTokens.add(validator);
        return validator;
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
