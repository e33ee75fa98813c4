package io.chronik.metadata.security;

import io.chronik.base.Digests;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import javax.crypto.spec.SecretKeySpec;

/// The setting `delegation.token.secret.key`, from which the passwords of delegation tokens are derived. It must be
/// the same on all nodes. Without it, delegation tokens are disabled.
public final class TokenSecret {
    public static final String SETTING = "delegation.token.secret.key";
    private static final String ALGORITHM = "HmacSHA512";

    private final SecretKeySpec key;

    private TokenSecret(byte[] key) {
        this.key = new SecretKeySpec(key, ALGORITHM);
    }

    /// `settings` are a node's static settings.
    public static Optional<TokenSecret> of(Map<String, String> settings) {
        String key = settings.get(SETTING);
        return key == null || key.isEmpty()
                ? Optional.empty()
                : Optional.of(new TokenSecret(key.getBytes(StandardCharsets.UTF_8)));
    }

    /// The token's HMAC. Its Base64 form is the password for SCRAM authentication.
    public byte[] passwordOf(String tokenId) {
        return Digests.hmac(key, tokenId.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String toString() {
        return "****";
    }
}
