package io.chronik.security.sasl;

import io.chronik.base.Digests;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import javax.crypto.spec.SecretKeySpec;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/// Makes up SCRAM credentials for users that do not exist, to prevent user enumeration. They look like real ones,
/// are the same on every attempt and on every node, and match no password.
record DecoyCredentials(CredentialStore credentials) {
    /// Kafka's tools generate salts of 130 bits and write them in base 36.
    private static final int SALT_BITS = 130;

    ScramCredential of(ScramMechanism mechanism, String user) {
        int keyBytes = mechanism == ScramMechanism.SCRAM_SHA_256 ? 32 : 64;
        byte[] salt = new BigInteger(1, bytes("salt", mechanism, user))
                .mod(BigInteger.ONE.shiftLeft(SALT_BITS))
                .toString(Character.MAX_RADIX)
                .getBytes(StandardCharsets.UTF_8);
        byte[] storedKey = Arrays.copyOf(bytes("stored", mechanism, user), keyBytes);
        byte[] serverKey = Arrays.copyOf(bytes("server", mechanism, user), keyBytes);
        return new ScramCredential(salt, storedKey, serverKey, credentials.usualIterations(mechanism));
    }

    private byte[] bytes(String use, ScramMechanism mechanism, String user) {
        String text = use + '\0' + mechanism + '\0' + user;
        return Digests.hmac(
                new SecretKeySpec(credentials.secret(), "HmacSHA512"), text.getBytes(StandardCharsets.UTF_8));
    }
}
