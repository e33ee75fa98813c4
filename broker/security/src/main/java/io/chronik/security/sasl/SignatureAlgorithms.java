package io.chronik.security.sasl;

import java.security.PublicKey;
import java.security.interfaces.EdECPublicKey;
import java.util.List;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jwa.AlgorithmFactory;
import org.jose4j.jwa.AlgorithmFactoryFactory;
import org.jose4j.jws.EdDsaAlgorithm;
import org.jose4j.jws.JsonWebSignatureAlgorithm;
import org.jose4j.lang.InvalidKeyException;
import org.jose4j.lang.JoseException;

/// The algorithms that a token may be signed with. All are asymmetric: anyone could make a token with `none`, or with
/// an HMAC whose secret is the issuer's public key.
final class SignatureAlgorithms {
    static final List<String> ALLOWED = List.of(
            "RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512", "EdDSA", "Ed25519",
            "Ed448");

    static final AlgorithmConstraints CONSTRAINTS =
            new AlgorithmConstraints(ConstraintType.PERMIT, ALLOWED.toArray(String[]::new));

    private static final AlgorithmFactory<JsonWebSignatureAlgorithm> REGISTRY =
            AlgorithmFactoryFactory.getInstance().getJwsAlgorithmFactory();

    static {
        REGISTRY.registerAlgorithm(new EdDsaOnCurve("Ed25519"));
        REGISTRY.registerAlgorithm(new EdDsaOnCurve("Ed448"));
    }

    /// EdDSA under the name of its curve (RFC 9864), which jose4j does not know.
    private static final class EdDsaOnCurve extends EdDsaAlgorithm {
        EdDsaOnCurve(String curve) {
            setAlgorithmIdentifier(curve);
        }

        @Override
        public void validatePublicKey(PublicKey key) throws InvalidKeyException {
            if (!(key instanceof EdECPublicKey edwards
                    && edwards.getParams().getName().equals(getAlgorithmIdentifier())))
                throw new InvalidKeyException("not a key for " + getAlgorithmIdentifier());
        }
    }

    private SignatureAlgorithms() {}

    /// Whether `key` has the type and curve that `algorithm` needs. An RSA key needs at least 2,048 bits.
    static boolean accepts(String algorithm, PublicKey key) {
        try {
            REGISTRY.getAlgorithm(algorithm).validateVerificationKey(key);
            return true;
        } catch (JoseException unsuitable) {
            return false;
        }
    }
}
