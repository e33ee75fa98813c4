package io.chronik.tiers.backup.point;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.base.Digests;
import io.chronik.host.text.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// The operator's key. Each backup point is encrypted with its own AES-256 key, derived from this one and a salt.
public final class BackupKey {
    static final int SALT_BYTES = 32;
    static final int CHECK_BYTES = 16;

    private static final int MIN_CHARACTERS = 32;
    private static final int TAG_BITS = 128;
    private static final int NONCE_BYTES = 12;
    private static final String HMAC = "HmacSHA256";
    private static final String ADVICE = "create a key with: openssl rand -base64 32";

    private final SecretKeySpec master;

    private BackupKey(String text) {
        master = new SecretKeySpec(text.getBytes(UTF_8), HMAC);
    }

    /// The key is the file's text without the white space around it, so copying it between systems does not change it.
    public static BackupKey read(Path file) {
        String text;
        try {
            text = TextFile.read(file).strip().replace("\r\n", "\n");
        } catch (IOException e) {
            throw new BackupFailure("cannot read the backup key: " + e.getMessage(), e);
        }
        if (text.length() < MIN_CHARACTERS) {
            throw new BackupFailure("the backup key in " + file + " has " + text.length()
                    + " characters, and needs at least " + MIN_CHARACTERS + "; " + ADVICE);
        }
        return new BackupKey(text);
    }

    /// Equal for equal keys, and reveals no more about the key than a backup point does.
    public String fingerprint() {
        return HexFormat.of().formatHex(check(new byte[SALT_BYTES]));
    }

    /// Is stored in the point, to tell a wrong key from an altered point.
    byte[] check(byte[] salt) {
        return Arrays.copyOf(derive("check", salt), CHECK_BYTES);
    }

    /// The nonce is constant, because no derived key encrypts twice.
    Cipher cipher(int mode, byte[] salt) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode,
                new SecretKeySpec(derive("encrypt", salt), "AES"),
                new GCMParameterSpec(TAG_BITS, new byte[NONCE_BYTES]));
        return cipher;
    }

    private byte[] derive(String purpose, byte[] salt) {
        return Digests.hmac(master, salt, ("chronik backup " + purpose).getBytes(UTF_8));
    }

    @Override
    public String toString() {
        return "****";
    }
}
