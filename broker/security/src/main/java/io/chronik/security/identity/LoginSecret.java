package io.chronik.security.identity;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.base.Digests;
import io.chronik.metadata.security.SecretBytes;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.spec.SecretKeySpec;

/// The secret of a login: its public id, and 256 random bits. The prefix lets scanners recognize a leaked one.
public record LoginSecret(String text) {
    private static final String PREFIX = "chronik_";
    private static final int ID_BYTES = 8;
    private static final int SECRET_BYTES = 32;
    private static final int ID_LENGTH = PREFIX.length() + 2 * ID_BYTES;

    public static LoginSecret generate() {
        byte[] bytes = new byte[ID_BYTES + SECRET_BYTES];
        new SecureRandom().nextBytes(bytes);
        HexFormat hex = HexFormat.of();
        return new LoginSecret(
                PREFIX + hex.formatHex(bytes, 0, ID_BYTES) + "_" + hex.formatHex(bytes, ID_BYTES, bytes.length));
    }

    /// Empty if `text` does not have the form of one.
    public static Optional<LoginSecret> parse(String text) {
        return text.startsWith(PREFIX) && text.length() == ID_LENGTH + 1 + 2 * SECRET_BYTES
                ? Optional.of(new LoginSecret(text))
                : Optional.empty();
    }

    public static boolean isId(String name) {
        return name.startsWith(PREFIX) && name.length() == ID_LENGTH;
    }

    public String id() {
        return text.substring(0, ID_LENGTH);
    }

    /// `passwords` makes the login end when they change, also in a JAAS configuration.
    public SecretBytes digest(String passwords) {
        return SecretBytes.of(
                Digests.hmac(new SecretKeySpec(text.getBytes(UTF_8), "HmacSHA256"), passwords.getBytes(UTF_8)));
    }

    @Override
    public String toString() {
        return id();
    }
}
