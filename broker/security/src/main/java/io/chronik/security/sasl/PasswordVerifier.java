package io.chronik.security.sasl;

import io.chronik.base.Cap;
import io.chronik.base.Digests;
import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.spec.SecretKeySpec;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.jspecify.annotations.Nullable;

/// Verifies a plain password, against the PLAIN users in a listener's settings and the SCRAM credentials in the
/// metadata. A failed check takes several milliseconds whether or not the user exists. Thread-safe.
final class PasswordVerifier {
    private static final ScramMechanism[] MECHANISMS = {ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512};
    private static final Cap MAX_CACHED = Cap.of("security.passwords", 1_000, 1);
    private static final int LARGEST_BLOCK_BYTES = 128;

    /// Caches a password that matched `credential`, so that a thousand clients of one user can reconnect cheaply.
    @SuppressWarnings("ArrayRecordComponent") // Compared by their digests, in constant time.
    private record CacheEntry(ScramCredential credential, byte[] digest) {}

    private final SecretKeySpec key;
    private final Map<String, byte[]> fromSettings = new HashMap<>();
    private final CredentialStore credentials;
    private final DecoyCredentials decoys;
    private final AuthenticationThreads threads;
    private final Map<String, CacheEntry> cache = new ConcurrentHashMap<>();

    /// `fromSettings` maps user names to passwords. Only their HMACs are kept, computed with `key`, which is random
    /// for each process.
    PasswordVerifier(
            Map<String, String> fromSettings,
            CredentialStore credentials,
            DecoyCredentials decoys,
            AuthenticationThreads threads,
            byte[] key) {
        this.key = new SecretKeySpec(key, "HmacSHA256");
        this.credentials = credentials;
        this.decoys = decoys;
        this.threads = threads;
        fromSettings.forEach((user, password) -> this.fromSettings.put(user, digest(password)));
    }

    /// An empty password never matches.
    Optional<AuthenticatedUser> check(String user, String password) {
        if (password.isEmpty()) return Optional.empty();
        byte[] digest = digest(password);
        if (MessageDigest.isEqual(fromSettings.getOrDefault(user, new byte[digest.length]), digest)
                && !credentials.revocation(user).isBlocked()) return Optional.of(known(user, true));
        CacheEntry before = cache.get(user);
        boolean exists = false;
        for (ScramMechanism mechanism : MECHANISMS) {
            Optional<ScramCredential> found = credentials.ofUser(mechanism, user);
            if (found.isEmpty()) continue;
            exists = true;
            if (isCached(before, found.get(), digest) || matches(mechanism, found.get(), password)) {
                if (MAX_CACHED.isReachedBy(cache.size())) cache.clear();
                cache.put(user, new CacheEntry(found.get(), digest));
                return Optional.of(known(user, false));
            }
        }
        ScramMechanism usual = ScramMechanism.SCRAM_SHA_256;
        if (!exists) matches(usual, decoys.of(usual, user), password);
        return Optional.empty();
    }

    private static boolean isCached(@Nullable CacheEntry before, ScramCredential now, byte[] digest) {
        return before != null
                && MessageDigest.isEqual(before.credential().storedKey(), now.storedKey())
                && MessageDigest.isEqual(before.digest(), digest);
    }

    private AuthenticatedUser known(String user, boolean isInSettings) {
        return new AuthenticatedUser(
                new KafkaPrincipal(KafkaPrincipal.USER_TYPE, user),
                AuthenticatedUser.NEVER,
                () -> isInSettings ? !credentials.revocation(user).isBlocked() : exists(user));
    }

    private boolean exists(String user) {
        for (ScramMechanism mechanism : MECHANISMS)
            if (credentials.ofUser(mechanism, user).isPresent()) return true;
        return false;
    }

    private boolean matches(ScramMechanism mechanism, ScramCredential credential, String password) {
        return threads.hash(() -> {
            try {
                ScramFormatter formatter = formatter(mechanism);
                byte[] bytes = ScramFormatter.normalize(password);
                // HMAC replaces a long key by its hash (RFC 2104), and would do so again in each iteration.
                if (bytes.length > LARGEST_BLOCK_BYTES) bytes = formatter.hash(bytes);
                byte[] salted = formatter.hi(bytes, credential.salt(), credential.iterations());
                return MessageDigest.isEqual(formatter.storedKey(formatter.clientKey(salted)), credential.storedKey());
            } catch (InvalidKeyException e) {
                throw new IllegalStateException("every password but an empty one is a key", e);
            }
        });
    }

    /// The result is not thread-safe.
    static ScramFormatter formatter(ScramMechanism mechanism) {
        try {
            return new ScramFormatter(mechanism);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has " + mechanism.hashAlgorithm(), e);
        }
    }

    private byte[] digest(String password) {
        return Digests.hmac(key, password.getBytes(StandardCharsets.UTF_8));
    }
}
