package io.chronik.tls;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/// A private key with its certificate chain, which begins with the key's own certificate.
public record KeyEntry(PrivateKey key, List<X509Certificate> chain) {
    public KeyEntry {
        chain = List.copyOf(chain);
    }

    /// Finds the key's certificate among `certificates`, which may be in any order, and follows its issuers. The others
    /// are left out. `what` names the key in messages.
    static KeyEntry of(PrivateKey key, List<X509Certificate> certificates, String what) throws InvalidKeysException {
        List<X509Certificate> rest = new ArrayList<>(new LinkedHashSet<>(certificates));
        List<X509Certificate> chain = new ArrayList<>();
        Optional<X509Certificate> next = Optional.of(certificateOf(key, rest, what));
        while (next.isPresent()) {
            X509Certificate last = next.get();
            chain.add(last);
            rest.remove(last);
            next = rest.stream()
                    .filter(other -> other.getSubjectX500Principal().equals(last.getIssuerX500Principal()))
                    .findFirst();
        }
        return new KeyEntry(key, chain);
    }

    X509Certificate certificate() {
        return chain.getFirst();
    }

    /// RSA, RSASSA-PSS, EC, EdDSA or DSA.
    String algorithm() {
        return certificate().getPublicKey().getAlgorithm();
    }

    /// Fails when only one of key and certificate has been renewed.
    void check(String what) throws InvalidKeysException {
        var _ = certificateOf(key, List.of(certificate()), what);
    }

    private static X509Certificate certificateOf(PrivateKey key, List<X509Certificate> certificates, String what)
            throws InvalidKeysException {
        for (X509Certificate certificate : certificates)
            if (isPair(key, certificate.getPublicKey(), what)) return certificate;
        throw new InvalidKeysException(what + ": the private key does not match the certificate");
    }

    private static boolean isPair(PrivateKey key, PublicKey other, String what) throws InvalidKeysException {
        if (key instanceof RSAKey rsa)
            return other instanceof RSAKey its && rsa.getModulus().equals(its.getModulus());
        byte[] sample = {1, 2, 3};
        Signature signature;
        byte[] signed;
        try {
            signature = Signature.getInstance(
                    switch (key.getAlgorithm()) {
                        case "EC" -> "SHA256withECDSA";
                        case "DSA" -> "SHA256withDSA";
                        default -> key.getAlgorithm();
                    });
            signature.initSign(key);
            signature.update(sample);
            signed = signature.sign();
        } catch (GeneralSecurityException e) {
            throw new InvalidKeysException(
                    what + ": the JDK cannot sign with this " + key.getAlgorithm() + " key (" + e.getMessage()
                            + "); use RSA, Ed25519, Ed448, or EC with P-256, P-384 or P-521",
                    e);
        }
        try {
            signature.initVerify(other);
            signature.update(sample);
            return signature.verify(signed);
        } catch (GeneralSecurityException ofAnotherType) {
            return false;
        }
    }

    @Override
    public String toString() {
        return "key of " + certificate().getSubjectX500Principal();
    }
}
