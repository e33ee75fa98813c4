package io.chronik.links.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.link.SourceProperties;
import io.chronik.links.source.SourceConfig;
import io.chronik.metadata.link.Link;
import io.chronik.protocol.extension.RecordCodec;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.apache.kafka.common.Uuid;

/// A link's client properties, encrypted with AES-256-GCM. They are stored in the place of the properties, under a
/// name that no client may use. Pure.
///
/// @param keyId is random, so no key encrypts twice
/// @param isDerived whether the key is derived from the operator's, or is a file on each node
/// @param summary see [SourceConfig#summary]
/// @param sendsSecret see [SourceConfig#sendsSecret]
public record SealedProperties(Uuid keyId, boolean isDerived, String summary, boolean sendsSecret, String encrypted) {
    private static final String NAME = "chronik.encrypted.v1";
    private static final int TAG_BITS = 128;
    private static final int NONCE_BYTES = 12;

    /// Empty if `stored` is not encrypted.
    public static Optional<SealedProperties> in(Map<String, String> stored) {
        return Optional.ofNullable(stored.get(NAME))
                .map(json -> RecordCodec.read(SealedProperties.class, json.getBytes(UTF_8)));
    }

    public static Optional<SealedProperties> of(Link link) {
        return in(link.source().revealProperties());
    }

    static Map<String, String> seal(
            Map<String, String> plain, SourceConfig config, Uuid keyId, boolean isDerived, byte[] key) {
        byte[] encrypted = crypt(
                        Cipher.ENCRYPT_MODE,
                        key,
                        RecordCodec.write(SourceProperties.class, new SourceProperties(plain)))
                .orElseThrow();
        var sealed = new SealedProperties(
                keyId,
                isDerived,
                config.summary(),
                config.sendsSecret(),
                Base64.getEncoder().encodeToString(encrypted));
        return Map.of(NAME, new String(RecordCodec.write(SealedProperties.class, sealed), UTF_8));
    }

    /// Empty if `key` is wrong.
    Optional<Map<String, String>> open(byte[] key) {
        return crypt(Cipher.DECRYPT_MODE, key, Base64.getDecoder().decode(encrypted))
                .map(json -> RecordCodec.read(SourceProperties.class, json).values());
    }

    private static Optional<byte[]> crypt(int mode, byte[] key, byte[] input) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(TAG_BITS, new byte[NONCE_BYTES]));
            return Optional.of(cipher.doFinal(input));
        } catch (AEADBadTagException _) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES-GCM", e);
        }
    }
}
