package io.chronik.security.sasl;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Arrays;
import java.util.Base64;

/// Makes tokens, and says its public key as a JSON Web Key.
record Issuer(String keyId, String algorithm, KeyPair keys) {
    static Issuer of(String keyId, String algorithm) {
        try {
            if (algorithm.startsWith("Ed"))
                return new Issuer(
                        keyId,
                        algorithm,
                        KeyPairGenerator.getInstance(algorithm).generateKeyPair());
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm.startsWith("ES") ? "EC" : "RSA");
            switch (algorithm) {
                case "ES256" -> generator.initialize(new ECGenParameterSpec("secp256r1"));
                case "ES384" -> generator.initialize(new ECGenParameterSpec("secp384r1"));
                case "ES512" -> generator.initialize(new ECGenParameterSpec("secp521r1"));
                default -> generator.initialize(2_048);
            }
            return new Issuer(keyId, algorithm, generator.generateKeyPair());
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    static String base64(String text) {
        return base64(text.getBytes(StandardCharsets.UTF_8));
    }

    String token(String claims) {
        return token("{\"alg\":\"%s\",\"kid\":\"%s\",\"typ\":\"JWT\"}".formatted(algorithm, keyId), claims);
    }

    String token(String header, String claims) {
        String signed = base64(header) + "." + base64(claims);
        return signed + "." + base64(signature(signed.getBytes(StandardCharsets.US_ASCII)));
    }

    private byte[] signature(byte[] signed) {
        try {
            String bits = algorithm.substring(2);
            Signature signature = Signature.getInstance(
                    switch (algorithm.substring(0, 2)) {
                        case "ES" -> "SHA" + bits + "withECDSAinP1363Format";
                        case "PS" -> "RSASSA-PSS";
                        case "Ed" -> "EdDSA";
                        default -> "SHA" + bits + "withRSA";
                    });
            if (algorithm.startsWith("PS"))
                signature.setParameter(new PSSParameterSpec(
                        "SHA-" + bits,
                        "MGF1",
                        new MGF1ParameterSpec("SHA-" + bits),
                        Integer.parseInt(bits) / 8,
                        PSSParameterSpec.TRAILER_FIELD_BC));
            signature.initSign(keys.getPrivate());
            signature.update(signed);
            return signature.sign();
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    String key() {
        return switch (keys.getPublic()) {
            case RSAPublicKey key ->
                "{\"kty\":\"RSA\",\"use\":\"sig\",\"kid\":\"%s\",\"n\":\"%s\",\"e\":\"%s\"}"
                        .formatted(keyId, number(key.getModulus(), 256), number(key.getPublicExponent(), 3));
            case ECPublicKey key -> {
                int bits = key.getParams().getCurve().getField().getFieldSize();
                yield "{\"kty\":\"EC\",\"crv\":\"P-%d\",\"kid\":\"%s\",\"x\":\"%s\",\"y\":\"%s\"}"
                        .formatted(
                                bits,
                                keyId,
                                number(key.getW().getAffineX(), (bits + 7) / 8),
                                number(key.getW().getAffineY(), (bits + 7) / 8));
            }
            case EdECPublicKey key -> {
                byte[] encoded = key.getEncoded(); // Twelve bytes of DER, then the point.
                yield "{\"kty\":\"OKP\",\"crv\":\"%s\",\"kid\":\"%s\",\"x\":\"%s\"}"
                        .formatted(
                                key.getParams().getName(),
                                keyId,
                                base64(Arrays.copyOfRange(encoded, 12, encoded.length)));
            }
            default -> throw new AssertionError("no such key");
        };
    }

    private static String number(BigInteger number, int sizeBytes) {
        byte[] bytes = number.toByteArray();
        byte[] exact = new byte[sizeBytes];
        int from = Math.max(0, bytes.length - sizeBytes);
        System.arraycopy(bytes, from, exact, sizeBytes - (bytes.length - from), bytes.length - from);
        return base64(Arrays.copyOf(exact, sizeBytes));
    }

    static byte[] set(Issuer... issuers) {
        return ("{\"keys\":["
                        + String.join(
                                ",", Arrays.stream(issuers).map(Issuer::key).toList())
                        + "]}")
                .getBytes(StandardCharsets.UTF_8);
    }
}
