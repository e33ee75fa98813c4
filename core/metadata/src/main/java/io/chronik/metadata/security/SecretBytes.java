package io.chronik.metadata.security;

import java.security.MessageDigest;
import java.util.Base64;

/// Secret bytes that cannot leak into a log by accident, because they print as `****`. Compared by content.
public final class SecretBytes {
    private final byte[] bytes;

    private SecretBytes(byte[] bytes) {
        this.bytes = bytes;
    }

    public static SecretBytes of(byte[] bytes) {
        return new SecretBytes(bytes.clone());
    }

    /// @throws IllegalArgumentException when `text` is not Base64
    public static SecretBytes ofBase64(String text) {
        return new SecretBytes(Base64.getDecoder().decode(text));
    }

    public byte[] bytes() {
        return bytes.clone();
    }

    /// Use this only to write the metadata log.
    public String base64() {
        return Base64.getEncoder().encodeToString(bytes);
    }

    /// Compares in constant time.
    @Override
    public boolean equals(Object other) {
        return other instanceof SecretBytes that && MessageDigest.isEqual(bytes, that.bytes);
    }

    /// Uses only the length, because a hash would reveal something about the content.
    @Override
    public int hashCode() {
        return bytes.length;
    }

    @Override
    public String toString() {
        return "****";
    }
}
