package io.chronik.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.List;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.Use;
import org.jose4j.lang.JoseException;

/// A public key from the issuer's JSON Web Key Set (JWKS, RFC 7517).
///
/// @param id the key's `kid`; empty if it has none
/// @param algorithm the only algorithm that the key may be used with; empty if it may be used with any
record VerificationKey(String id, String algorithm, PublicKey key) {
    /// Skips keys that cannot verify tokens, such as encryption keys.
    static List<VerificationKey> parseSet(byte[] json) throws IOException {
        List<VerificationKey> usable = new ArrayList<>();
        for (JsonWebKey jwk : parse(json).getJsonWebKeys()) {
            String use = requireNonNullElse(jwk.getUse(), "");
            if ((use.isEmpty() || use.equals(Use.SIGNATURE))
                    && jwk.getKey() instanceof PublicKey key
                    && SignatureAlgorithms.ALLOWED.stream().anyMatch(name -> SignatureAlgorithms.accepts(name, key))) {
                usable.add(new VerificationKey(
                        requireNonNullElse(jwk.getKeyId(), ""), requireNonNullElse(jwk.getAlgorithm(), ""), key));
            }
        }
        if (usable.isEmpty()) throw new IOException("the JWKS has no key that can verify tokens");
        return List.copyOf(usable);
    }

    private static JsonWebKeySet parse(byte[] json) throws IOException {
        try {
            return new JsonWebKeySet(new String(json, UTF_8));
        } catch (JoseException | RuntimeException e) {
            throw new IOException("the content is not a JSON object with a list of keys", e);
        }
    }

    /// Whether this key can have signed a token with these headers. Unlike with jose4j's own selector, a key without an
    /// id matches every `kid`, and a key's `alg` is always enforced.
    boolean matches(String tokenAlgorithm, String tokenKeyId) {
        return (tokenKeyId.isEmpty() || id.isEmpty() || id.equals(tokenKeyId))
                && (algorithm.isEmpty() || algorithm.equals(tokenAlgorithm))
                && SignatureAlgorithms.accepts(tokenAlgorithm, key);
    }
}
