package io.chronik.security.sasl;

import io.chronik.security.sasl.Jwt.Malformed;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.EdECPoint;
import java.security.spec.EdECPublicKeySpec;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/// A public key that signs tokens, out of a JSON Web Key Set (RFC 7517). Only algorithms with a private key count:
/// `none` and HMACs, which a public key could make, are unknown here.
///
/// @param id empty when the set names none
/// @param algorithm the only one it may be used with; empty: any that fits
record VerificationKey(String id, String algorithm, PublicKey key) {
    private static final int MIN_RSA_BITS = 2_048;
    /// By the curve that the algorithm asks for (RFC 7518, 3.4).
    private static final Map<String, Integer> CURVE_BITS = Map.of("ES256", 256, "ES384", 384, "ES512", 521);
    private static final Map<String, Integer> EDWARDS_BYTES = Map.of("Ed25519", 32, "Ed448", 57);

    /// Keys that can't sign tokens are passed over.
    static List<VerificationKey> parseSet(byte[] json) throws Malformed {
        JsonNode keys = Jwt.object(json).path("keys");
        if (!keys.isArray()) throw new Malformed("it has no list of keys");
        List<VerificationKey> usable = new ArrayList<>();
        for (JsonNode key : keys) {
            String use = Jwt.text(key, "use");
            if (!use.isEmpty() && !use.equals("sig")) continue;
            try {
                usable.add(new VerificationKey(Jwt.text(key, "kid"), Jwt.text(key, "alg"), publicKey(key)));
            } catch (Malformed | GeneralSecurityException unusable) {
                // A set may have keys for others.
            }
        }
        if (usable.isEmpty()) throw new Malformed("it has no key that signs tokens");
        return List.copyOf(usable);
    }

    private static PublicKey publicKey(JsonNode key) throws Malformed, GeneralSecurityException {
        return switch (Jwt.text(key, "kty")) {
            case "RSA" -> {
                BigInteger modulus = number(key, "n");
                if (modulus.bitLength() < MIN_RSA_BITS) throw new Malformed("the key is too short");
                yield KeyFactory.getInstance("RSA").generatePublic(new RSAPublicKeySpec(modulus, number(key, "e")));
            }
            case "EC" -> {
                String curve = switch (Jwt.text(key, "crv")) {
                    case "P-256" -> "secp256r1";
                    case "P-384" -> "secp384r1";
                    case "P-521" -> "secp521r1";
                    default -> throw new Malformed("unknown curve");
                };
                AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
                parameters.init(new ECGenParameterSpec(curve));
                ECPoint point = new ECPoint(number(key, "x"), number(key, "y"));
                yield KeyFactory.getInstance("EC")
                        .generatePublic(new ECPublicKeySpec(point, parameters.getParameterSpec(ECParameterSpec.class)));
            }
            case "OKP" -> edwardsKey(Jwt.text(key, "crv"), bytes(key, "x"));
            default -> throw new Malformed("unknown kind of key");
        };
    }

    /// `encoded` is y in little-endian order, with the parity of x in its highest bit (RFC 8032, 5.1.2).
    private static PublicKey edwardsKey(String curve, byte[] encoded) throws Malformed, GeneralSecurityException {
        if (encoded.length != EDWARDS_BYTES.getOrDefault(curve, -1)) throw new Malformed("unknown curve");
        byte[] reversed = new byte[encoded.length];
        for (int i = 0; i < encoded.length; i++) reversed[i] = encoded[encoded.length - 1 - i];
        BigInteger number = new BigInteger(1, reversed);
        int parityBit = encoded.length * Byte.SIZE - 1;
        EdECPoint point = new EdECPoint(number.testBit(parityBit), number.clearBit(parityBit));
        return KeyFactory.getInstance("EdDSA")
                .generatePublic(new EdECPublicKeySpec(new NamedParameterSpec(curve), point));
    }

    private static BigInteger number(JsonNode key, String name) throws Malformed {
        return new BigInteger(1, bytes(key, name));
    }

    /// Some issuers publish keys with padding, or in the standard Base64 alphabet.
    private static byte[] bytes(JsonNode key, String name) throws Malformed {
        return Jwt.bytes(Jwt.text(key, name).replace('+', '-').replace('/', '_').replace("=", ""));
    }

    /// Whether a token that says `wanted` and `keyId`, which may be empty, can be signed with it.
    boolean fits(String wanted, String keyId) {
        if (!keyId.isEmpty() && !id.isEmpty() && !keyId.equals(id)) return false;
        if (!algorithm.isEmpty() && !algorithm.equals(wanted)) return false;
        return switch (wanted) {
            case "RS256", "RS384", "RS512", "PS256", "PS384", "PS512" -> key instanceof RSAPublicKey;
            case "ES256", "ES384", "ES512" ->
                key instanceof ECPublicKey curve
                        && curve.getParams().getCurve().getField().getFieldSize() == CURVE_BITS.getOrDefault(wanted, 0);
            case "EdDSA" -> key instanceof EdECPublicKey;
            case "Ed25519", "Ed448" ->
                key instanceof EdECPublicKey edwards
                        && edwards.getParams().getName().equals(wanted);
            default -> false;
        };
    }

    static boolean isAllowed(String algorithm) {
        return algorithm.matches("[RPE]S(256|384|512)|Ed(DSA|25519|448)");
    }

    boolean signed(Jwt token, String wanted) {
        if (!fits(wanted, "")) return false;
        try {
            Signature check = check(wanted);
            check.initVerify(key);
            check.update(token.signed());
            return check.verify(token.signature());
        } catch (GeneralSecurityException notEvenOne) {
            return false;
        }
    }

    private static Signature check(String algorithm) throws GeneralSecurityException {
        if (algorithm.startsWith("Ed")) return Signature.getInstance("EdDSA");
        int bits = Integer.parseInt(algorithm.substring(2));
        return switch (algorithm.substring(0, 2)) {
            case "RS" -> Signature.getInstance("SHA" + bits + "withRSA");
            case "ES" -> Signature.getInstance("SHA" + bits + "withECDSAinP1363Format");
            default -> {
                Signature check = Signature.getInstance("RSASSA-PSS");
                String hash = "SHA-" + bits;
                check.setParameter(new PSSParameterSpec(hash, "MGF1", new MGF1ParameterSpec(hash), bits / 8, 1));
                yield check;
            }
        };
    }
}
